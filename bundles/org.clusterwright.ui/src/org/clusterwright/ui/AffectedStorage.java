package org.clusterwright.ui;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.facts.SizeTexts;
import org.clusterwright.model.edit.AffectedSpace;
import org.clusterwright.model.effective.EffectiveCluster;
import org.eclipse.jface.dialogs.MessageDialog;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Shell;

/** The question before an edit that moves or shrinks storage it does not name: the data in it would be lost. */
public final class AffectedStorage {
	private static final String CHANGE = "affected.change";

	private AffectedStorage() {
	}

	/** Whether the edit may be made; without a question where it affects nothing else. */
	public static boolean isAllowed(Shell shell, List<AffectedSpace> affected) {
		return affected.isEmpty() || DecisionDialog.ask(shell, MessageDialog.WARNING, Messages.affected_title, NLS.bind(Messages.affected_ask, affected.stream().flatMap(AffectedStorage::texts).collect(Collectors.joining("\n"))),
				new DecisionDialog.Answer("affected.cancel", Messages.affected_cancel), new DecisionDialog.Answer(CHANGE, Messages.affected_change)).equals(CHANGE);
	}

	/** The same spaces, with each partition called as in the design rather than by its stable path. */
	static List<AffectedSpace> named(List<AffectedSpace> affected, Optional<EffectiveCluster> cluster) {
		return affected.stream().map(space -> cluster.filter(any -> space.name().startsWith("/dev/disk/"))
				.map(known -> new AffectedSpace(known.partitions().common().plainPath(space.name()), space.movedBy(), space.before(), space.after()))
				.orElse(space)).toList();
	}

	private static Stream<String> texts(AffectedSpace space) {
		Stream<String> moved = space.isMoved() ? Stream.of(NLS.bind(space.movedBy() > 0 ? Messages.affected_up : Messages.affected_down, space.name(), SizeTexts.of(Math.abs(space.movedBy())))) : Stream.empty();
		return space.isSmaller() ? Stream.concat(moved, Stream.of(NLS.bind(Messages.affected_smaller, new Object[] { space.name(), SizeTexts.of(space.before() - space.after()), SizeTexts.of(space.before()), SizeTexts.of(space.after()) }))) : moved;
	}
}
