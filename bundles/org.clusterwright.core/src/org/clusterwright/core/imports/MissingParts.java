package org.clusterwright.core.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import org.clusterwright.formats.cibtext.TextSettings;
import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.formats.corosync.CorosyncParser;
import org.clusterwright.formats.corosync.SbdFile;
import org.clusterwright.formats.drbd.DrbdConf;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.model.catalog.Protection;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;

/** Writes into a design which parts of the cluster its sources did not have, so that checks can tell that later. */
final class MissingParts {
	private static final Set<Code> CODES = Set.of(Code.RESOURCES_NOT_IMPORTED, Code.COROSYNC_NOT_IMPORTED,
			Code.NICS_NOT_IMPORTED);
	private static final Pattern COMMON = Pattern.compile("(?m)^\\h*+(common|global)\\s*+\\{");

	private MissingParts() {
	}

	static void mark(DesignDraft draft, Map<ImportableFormat, List<FoundFile>> files, TextSources texts,
			boolean hasForeign, Optional<String> protection) {
		Set<ImportableFormat> read = files.keySet();
		List<Node> nodes = Statements.all(draft.design(), Node.class);
		boolean pacemaker = Stacks.of(draft.design()).name().family() == StackFamily.PACEMAKER;
		boolean corosync = read.stream().anyMatch(CorosyncConf.class::isInstance);
		boolean resources = read.stream().anyMatch(format -> format.listsNodes() && !(format instanceof CorosyncConf));
		List<Unimported> missing = new ArrayList<>();
		// A file of one machine, such as lvm.conf, says nothing about a cluster.
		boolean isCut = draft.notes().stream().anyMatch(note -> note.kind() == ImportNote.Kind.TRUNCATED)
				&& Statements.first(draft.design(), FenceDevice.class).isEmpty() && pacemaker && resources;
		if (texts.isPartial() || isCut || !resources && (corosync || nodes.size() > 1)) {
			missing.add(pacemaker ? Unimported.CIB : Unimported.CLUSTER_CONF);
		}
		if (pacemaker && !corosync && (resources || nodes.size() > 1)) {
			texts.settings().map(TextSettings::unreadCorosync).orElse(Optional.of(Unimported.COROSYNC_CONF))
					.ifPresent(missing::add);
		}
		if (pacemaker && resources && SbdFile.lacksTimeout(draft.effective())) {
			missing.add(Unimported.SBD);
		}
		if (hasForeign || resources && (texts.hasGaps() || hasDamagedFile(draft, files))) {
			missing.add(Unimported.LINES);
		}
		if (Statements.first(draft.design(), Network.class).isPresent()
				&& nodes.stream().map(node -> Statements.first(node, Nic.class).isEmpty()).distinct().count() > 1) {
			missing.add(Unimported.NICS);
		}
		if (resources && read.stream().filter(DrbdConf.class::isInstance).map(files::get)
				.anyMatch(own -> lacksCommon(draft, own))) {
			missing.add(Unimported.DRBD_COMMON);
		}
		texts.unread().stream().filter(part -> !missing.contains(part)).forEach(missing::add);
		protection.ifPresent(value -> addAtTop(draft, Protection.KEY, List.of(value)));
		if (!missing.isEmpty()) {
			addAtTop(draft, Unimported.KEY, missing.stream().map(Unimported::word).toList());
		}
	}

	private static boolean hasDamagedFile(DesignDraft draft, Map<ImportableFormat, List<FoundFile>> files) {
		for (ImportableFormat format : files.keySet()) {
			if (format instanceof CorosyncConf && files.get(format).stream()
					.anyMatch(file -> !CorosyncParser.parse(file.text()).errors().isEmpty())) {
				return true;
			}
		}
		List<String> names = files.values().stream().flatMap(List::stream).map(FoundFile::name).toList();
		return draft.notes().stream()
				.anyMatch(note -> note.kind() == ImportNote.Kind.TRUNCATED && names.contains(note.file()));
	}

	/** It matters only if a resource does not set its fencing itself. */
	private static boolean lacksCommon(DesignDraft draft, List<FoundFile> files) {
		Replication drbd = draft.effective().replication();
		return files.stream().allMatch(file -> file.fileName().endsWith(".res") && !COMMON.matcher(file.text()).find())
				&& drbd.resources().stream().anyMatch(one -> !drbd.hasQuorum(one) && drbd.option(one, "disk", "fencing")
						.map(Effective::origin).equals(drbd.leftOut("fencing").map(Effective::origin)));
	}

	private static void addAtTop(DesignDraft draft, String key, List<String> words) {
		List<Statement> statements = draft.design().getStatements();
		statements.add(Settings.find(draft.design(), "stack").map(statements::indexOf).orElse(-1) + 1,
				Parameters.setting(key, words.stream().map(Parameters::text).toList()));
	}

	static List<String> messages(List<Finding> findings) {
		return findings.stream().filter(finding -> CODES.contains(finding.code())).map(Finding::message).toList();
	}
}
