package org.clusterwright.ui.editor.forms;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.clusterwright.apply.offline.Baseline;
import org.clusterwright.core.editing.properties.PlacedFindings;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.editing.session.TypedValues;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.ui.design.Baselines;

/** Follows the sessions of an editor and tells what the form pages should show: one for each editor, so that findings are placed once for all pages. */
public final class FormFollower implements AutoCloseable {
	private final FormHost editor;
	private final Runnable listener;
	private final Consumer<ClusterSession> sessions = this::follow;
	private final Consumer<ClusterSnapshot> snapshots = this::show;
	private final TypedValues typed = new TypedValues();
	private final String opened;
	private ClusterSession session;
	private FormState state;
	private Finding obstacle;

	public FormFollower(FormHost editor, Runnable listener) {
		this.editor = editor;
		this.listener = listener;
		opened = editor.document() == null ? "" : editor.document().get();
		editor.addSessionListener(sessions);
	}

	BiFunction<String, EditResult, EditResult> sparingNewStorage() {
		return Baselines.sparingNewStorage(editor, opened);
	}

	Supplier<List<Baseline>> baselines() {
		return Baselines.of(editor, opened);
	}

	/** Absent until the first text that could be read. */
	public Optional<FormState> state() {
		return Optional.ofNullable(state);
	}

	/** Why the text cannot be read now. */
	public Optional<Finding> obstacle() {
		return Optional.ofNullable(obstacle);
	}

	/** What was typed into fields and is not in the text. */
	public TypedValues typed() {
		return typed;
	}

	private void follow(ClusterSession next) {
		if (session != null) {
			session.removeListener(snapshots);
		}
		session = next;
		state = null;
		next.addListener(snapshots);
		next.current().ifPresent(snapshots);
	}

	private void show(ClusterSnapshot snapshot) {
		if (snapshot.isReadable()) {
			obstacle = null;
			typed.follow(snapshot.root().orElseThrow());
			state = new FormState(snapshot, PlacedFindings.of(snapshot), Optional.empty());
		} else {
			obstacle = snapshot.findings().stream().filter(Finding::isError).findFirst().orElse(null);
			ClusterSnapshot shown = session.lastReadable().orElse(null);
			state = shown == null ? null : new FormState(shown, state == null ? PlacedFindings.of(shown) : state.findings(), Optional.ofNullable(obstacle));
		}
		listener.run();
	}

	@Override
	public void close() {
		editor.removeSessionListener(sessions);
		if (session != null) {
			session.removeListener(snapshots);
		}
	}
}
