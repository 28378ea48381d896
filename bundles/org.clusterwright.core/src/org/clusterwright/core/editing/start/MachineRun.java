package org.clusterwright.core.editing.start;

import static org.clusterwright.model.catalog.StackName.DEBIAN12;
import static org.clusterwright.model.catalog.StackName.DEBIAN13;
import static org.clusterwright.model.catalog.StackName.EL10;
import static org.clusterwright.model.catalog.StackName.EL9;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.model.catalog.StackName;

/** Templates that have served clients on machines. A test holds the list against docs/reference/tested.md. */
record MachineRun(StackName stack, String storage, Set<Template> templates) {
	private static final List<MachineRun> ALL = List.of(
			new MachineRun(DEBIAN12, "DRBD 8.4",
					Set.of(Template.NFS, Template.MARIADB, Template.APACHE, Template.HAPROXY, Template.ISCSI)),
			new MachineRun(DEBIAN12, "DRBD 8.4", Set.of(Template.GUESTS)),
			new MachineRun(DEBIAN12, "DRBD 9", Set.of(Template.DRBD_QUORUM, Template.POSTGRESQL, Template.CUSTOM)),
			new MachineRun(DEBIAN12, "DRBD 9", Set.of(Template.QNETD, Template.GUESTS)),
			new MachineRun(DEBIAN13, "DRBD 8.4", Set.of(Template.NFS, Template.POSTGRESQL)),
			new MachineRun(DEBIAN13, "the storage san", Set.of(Template.GFS2)),
			new MachineRun(EL9, "DRBD 9", Set.of(Template.NFS)),
			new MachineRun(EL10, "DRBD 9", Set.of(Template.POSTGRESQL)));
	private static final Set<StackName> STAND_INS = Set.of(EL9, EL10);

	/**
	 * One line, unless a run had this combination on the distribution itself.
	 *
	 * @param templates the chosen template, and then its workload
	 * @param storage   absent for a design without data
	 */
	static Optional<String> warning(List<Template> templates, StackName stack, Optional<String> storage) {
		List<MachineRun> runs = ALL.stream().filter(run -> run.templates.containsAll(templates)).toList();
		String subject = "The template "
				+ templates.stream().distinct().map(Template::id).collect(Collectors.joining(" with "));
		if (runs.stream().anyMatch(run -> run.stack == stack && storage.stream().allMatch(run.storage::equals))) {
			return !STAND_INS.contains(stack) ? Optional.empty() : Optional.of(subject + " has run on a stand-in for "
					+ stack + ", without its own packages and SELinux. Test its failover first.");
		}
		String others = runs.stream().map(run -> (STAND_INS.contains(run.stack) ? "a stand-in for " : "")
				+ words(run.stack, storage.map(_ -> run.storage))).distinct()
				.collect(Collectors.joining(", or "));
		return Optional.of(subject + " has not been tested on virtual machines"
				+ (runs.isEmpty() ? "" : " with " + words(stack, storage) + ", only with " + others)
				+ ". Test its failover first.");
	}

	private static String words(StackName stack, Optional<String> storage) {
		return stack + storage.map(name -> " and " + name).orElse("");
	}
}
