package org.clusterwright.cli;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The tasks under which the help lists the commands, in the order in which a new user meets them. */
enum CommandGroup {
	DESIGN("Create a design, the text file that describes a cluster", "new", "import", "format", "migrate"),
	TEST("Check and test a design", "validate", "what-if", "practice", "prove"),
	WRITE("Write files and documents from a design", "generate", "show", "diagram", "runbook", "monitoring"),
	CHANGE("Build or change a cluster over SSH", "plan", "apply", "drift", "history", "rollback", "backup", "restore"),
	OFFLINE("Set up nodes without SSH or without Internet", "export", "collect", "unseal"),
	OPERATE("Operate and troubleshoot a running cluster", "status", "why", "logs", "operate", "ssh", "console",
			"support"),
	TOOLS("Set up your editor and shell", "lsp", "completion"),
	HELP("Get help", "help", "explain", "man", "version"),
	/** Takes the commands that no group names, so that the help never hides one. */
	OTHER("Other commands");

	private final String title;
	private final List<String> names;

	CommandGroup(String title, String... names) {
		this.title = title;
		this.names = List.of(names);
	}

	String title() {
		return title;
	}

	/** Returns those of the given commands that belong to this group, in the group's order. */
	List<Verb> select(List<Verb> verbs) {
		List<Verb> members = new ArrayList<>();
		for (Verb verb : verbs) {
			if (contains(verb.name())) {
				members.add(verb);
			}
		}
		members.sort(Comparator.comparingInt(verb -> names.indexOf(verb.name())));
		return members;
	}

	private boolean contains(String name) {
		if (this != OTHER) {
			return names.contains(name);
		}
		for (CommandGroup group : values()) {
			if (group.names.contains(name)) {
				return false;
			}
		}
		return true;
	}
}
