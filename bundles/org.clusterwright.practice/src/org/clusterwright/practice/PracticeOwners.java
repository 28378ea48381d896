package org.clusterwright.practice;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.text.ShellQuote;

/** A file keeps its owner on a practice node if that is the account of a server that can run there. */
final class PracticeOwners {
	private static final List<String> ACCOUNTS = List.of("haproxy", "mysql", "postgres", "redis", "www-data");

	private PracticeOwners() {
	}

	static boolean isKept(NativeFile file) {
		List<String> accounts = accounts(file);
		return !accounts.isEmpty() && ACCOUNTS.containsAll(accounts);
	}

	private static List<String> accounts(NativeFile file) {
		return file.access().owner().stream().flatMap(owner -> Stream.of(owner.split(":")))
				.filter(name -> !name.equals("root")).toList();
	}

	/** Shell commands. A server that is a stand-in has not brought its account. */
	static String addAccounts(NodeTree tree) {
		return tree.files().stream().filter(PracticeOwners::isKept).flatMap(file -> accounts(file).stream()).distinct()
				.map("getent passwd %1$s > /dev/null || useradd --system --user-group %1$s\n"::formatted)
				.collect(Collectors.joining());
	}

	/** Shell commands for a node that has just unpacked its files. */
	static String setOwners(NodeTree tree) {
		StringBuilder script = new StringBuilder(addAccounts(tree));
		for (NativeFile file : tree.files()) {
			if (isKept(file)) {
				String path = ShellQuote.single(file.path().text());
				script.append("chown " + file.access().owner().orElseThrow() + " " + path + "\n");
				script.append("chmod " + Integer.toOctalString(file.installedMode()) + " " + path + "\n");
			}
		}
		return script.toString();
	}
}
