package org.clusterwright.formats.corosync;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.sbd.SbdHeader;
import org.clusterwright.model.sbd.SbdState;
import org.clusterwright.model.sbd.SbdVariable;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.Sbd;
import org.clusterwright.model.stack.pacemaker.SbdSettings;

/** Writes the section {@code sbd} so that applying it changes no node. */
final class SbdImport {
	private final List<FoundFile> files;
	private final DesignDraft draft;
	private final List<SbdState> nodes;
	private final List<SbdHeader> headers;
	private final List<String> differing = new ArrayList<>();

	SbdImport(List<FoundFile> files, DesignDraft draft) {
		this.files = files;
		this.draft = draft;
		nodes = files.stream().flatMap(file -> ListedSbd.files(file.text()).stream())
				.flatMap(text -> SbdState.read(text).stream()).toList();
		headers = files.stream().flatMap(file -> SbdHeader.read(file.text()).keySet().stream()).toList();
	}

	void run() {
		if (!Sbd.isUsed(draft.effective()) && files.stream().noneMatch(FoundFile::alone)
				&& nodes.stream().allMatch(node -> node.disks().isEmpty())) {
			return;
		}
		if (nodes.stream().anyMatch(SbdState::hasOwnOptions)) {
			note(ImportNote.Kind.LEFT_OUT, "SBD's settings are not read, because SBD_OPTS overrides some with -d, -w "
					+ "or -1; move those into their variables");
			return;
		}
		Section section = Parameters.section(draft.design(), SbdSettings.SECTION);
		SbdSettings unset = SbdSettings.of(draft.effective());
		Map<SbdVariable, String> usual = Stream.of(SbdVariable.values())
				.collect(Collectors.toMap(variable -> variable, variable -> unset.value(variable).value()));
		for (SbdVariable variable : SbdVariable.values()) {
			if (variable == SbdVariable.SBD_WATCHDOG_TIMEOUT) {
				timeouts(section);
			} else {
				set(section, variable, values(variable), usual.get(variable));
			}
		}
		files.stream().map(FoundFile::path).filter(SbdSettings.FILES::contains).findFirst()
				.filter(path -> !path.equals(unset.file())).ifPresent(path -> Parameters.set(section, "file", path));
		if (!differing.isEmpty()) {
			Parameters.set(section, "differs", differing.stream().distinct().map(Parameters::text).toList());
		}
		if (nodes.isEmpty()) {
			note(ImportNote.Kind.MISSING, "SBD's other settings are taken to be the defaults; add " + unset.file());
		}
	}

	private List<String> values(SbdVariable variable) {
		return nodes.isEmpty() && variable == SbdVariable.SBD_DEVICE
				? List.of(headers.stream().map(SbdHeader::disk).distinct().collect(Collectors.joining(";")))
				: nodes.stream().map(node -> variable.in(node.file())).distinct().toList();
	}

	private void timeouts(Section section) {
		SbdVariable timeout = SbdVariable.SBD_WATCHDOG_TIMEOUT;
		if (headers.isEmpty() && nodes.stream().anyMatch(node -> !node.disks().isEmpty())) {
			note(ImportNote.Kind.MISSING, "SBD's timeouts are on its disks, whatever this file says; import over SSH, "
					+ "or add the output of \"sbd -d DISK dump\"");
			return;
		}
		List<Long> seconds = (headers.isEmpty() ? nodes.stream().map(SbdState::timeout)
				: headers.stream().map(SbdHeader::watchdog)).distinct().sorted(Comparator.reverseOrder()).toList();
		set(section, timeout, seconds.stream().map(String::valueOf).toList(), "");
		List<Long> waits = headers.stream().map(SbdHeader::msgwait).distinct().sorted(Comparator.reverseOrder())
				.toList();
		if (waits.size() > 1) {
			differing.add(timeout.key());
		}
		waits.stream().limit(1).filter(wait -> wait != 2 * seconds.getFirst())
				.forEach(wait -> Parameters.set(section, "msgwait", wait + "s"));
	}

	/** A value that a design cannot hold stays on the nodes, like one in which they differ. */
	private void set(Section section, SbdVariable variable, List<String> values, String usual) {
		ValueType type = Stacks.catalog(section).spec(SbdSettings.SECTION, variable.key()).orElseThrow().type();
		Optional<String> first = values.stream()
				.filter(value -> SbdSettings.words(value).stream().allMatch(type::accepts)).findFirst();
		if (values.size() > first.stream().count()) {
			differing.add(variable.key());
		}
		boolean lacksDisks = variable == SbdVariable.SBD_DEVICE && first.filter(String::isEmpty).isPresent();
		first.filter(value -> lacksDisks || !value.equals(usual)).ifPresent(value -> Parameters.set(section,
				variable.key(), SbdSettings.words(value).stream().map(Parameters::text).toList()));
	}

	private void note(ImportNote.Kind kind, String text) {
		draft.note(files.getFirst(), 0, 0, kind, text);
	}
}
