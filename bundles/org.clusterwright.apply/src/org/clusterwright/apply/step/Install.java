package org.clusterwright.apply.step;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.formats.guests.GuestStateFiles;
import org.clusterwright.formats.san.IscsiFiles;
import org.clusterwright.formats.san.ReservationFiles;
import org.clusterwright.formats.setup.RepositoryFiles;

/**
 * Places files with the bundle's install.sh. First it keeps a copy of each on the node, so that a later plan knows
 * which version the daemons still have.
 */
public record Install(List<FileChange> files, List<String> options) implements Action {
	/** Removes those copies. */
	record Activated(List<FileChange> files) implements Action {
		@Override
		public Risk risk() {
			return Risk.NONE;
		}

		@Override
		public void perform(Site site) throws IOException {
			Map<String, List<FileChange>> byNode = byNode(files);
			Shells.inParallel(byNode.keySet(), node -> {
				site.run(node, "for file in " + paths(byNode.get(node)) + "; do rm -f \"" + Scripts.STATE
						+ "/active$file\" \"" + Scripts.STATE + "/absent$file\"; done");
				return node;
			});
		}

		@Override
		public void describe(DocumentBuilder out) {
			// Only apply keeps the copies.
		}
	}

	/** Removes a file, and puts back the link that install.sh has replaced with it, if that still leads to a file. */
	private static final String RESTORE_LINK = """
			[ -h %1$s ] || %2$s
			for link in /var/lib/clusterwright/*/*/links%1$s; do
			  [ ! -h "$link" ] || { mv -T "$link" %1$s && { [ -f %1$s ] || rm %1$s; }; }
			done
			""";

	private static final String KEEP = """
			for file in %1$s; do
				[ ! -e "%2$s/active$file" ] && [ ! -e "%2$s/absent$file" ] || continue
				if [ -f "$file" ]; then
					copy=%2$s/active$file
					cp -p "$file" %2$s/copy
				else
					copy=%2$s/absent$file
					: > %2$s/copy
				fi
				mkdir -p "${copy%%/*}"
				mv %2$s/copy "$copy"
			done
			""";

	/** The commands that keep the versions which are in effect, and so make the files pending. */
	public static String keep(List<FileChange> files) {
		return KEEP.formatted(paths(files), Scripts.STATE);
	}

	/** Puts back the versions that are still in effect, where a node has kept one. */
	public static void undo(Site site, String node, List<FileChange> files) throws IOException {
		List<FileChange> own = byNode(files).get(node);
		site.run(node, "for file in " + paths(own) + "; do [ ! -f \"" + Scripts.STATE + "/active$file\" ] || cp \""
				+ Scripts.STATE + "/active$file\" \"$file\"; done; sync");
		new Activated(own).perform(site);
	}

	@Override
	public List<String> nodes() {
		return FileChange.nodes(files);
	}

	@Override
	public Risk risk() {
		return files.stream().filter(Install::hasUnknownReader)
				.map(file -> Risk.SERVICES.unchecked("changing " + file.path())).reduce(Risk.NONE, Risk::and);
	}

	@Override
	public void perform(Site site) throws IOException {
		Map<String, List<FileChange>> byNode = byNode(files);
		Shells.Work<String, String> install = node -> {
			List<FileChange> own = byNode.get(node);
			own.forEach(file -> site.log(node + ": " + (file.isRemoved() ? "removing " : "installing ") + file.path()));
			String secrets = site.secretsFor(own);
			String resets = own.stream().filter(FileChange::resetsRights)
					.map(file -> " --reset-rights " + quote(file.path())).collect(Collectors.joining());
			String command = command(own, (secrets.isEmpty() ? " --yes" : " --yes --secrets -") + resets);
			// What install.sh advises is what the next actions do.
			site.run(node, keep(own) + removal(own, Scripts.STATE + "/removed")
					+ (command.isEmpty() ? "" : Scripts.print(secrets) + " | " + command + " > /dev/null"));
			return node;
		};
		if (files.stream().anyMatch(FileChange::isOnSharedStorage)) {
			for (String node : byNode.keySet()) {
				install.on(node);
			}
		} else {
			Shells.inParallel(byNode.keySet(), install);
		}
	}

	@Override
	public void describe(DocumentBuilder out) {
		Map<String, List<String>> nodes = new LinkedHashMap<>();
		byNode(files).forEach((node, own) -> nodes
				.computeIfAbsent(removal(own, "/root/removed") + command(own, ""), _ -> new ArrayList<>()).add(node));
		nodes.forEach((commands, where) -> out.run(Action.on(where), commands));
	}

	/** The other files take effect through a later action, or when a guest starts. A new host name harms nobody. */
	private static boolean hasUnknownReader(FileChange file) {
		return switch (file.kind()) {
			case OTHER -> !RepositoryFiles.isRepositoryFile(file.path()) && !GuestStateFiles.isOwn(file.path())
					&& !IscsiFiles.isOwn(file.path()) && !ReservationFiles.isOwn(file.path())
					&& Stream.of("</domain>", "virt-install ")
							.noneMatch(file.after().or(file::before).orElse("")::contains);
			case HOSTS -> !FileChange.statements(file.after().orElse("").replaceAll("[ \t]+", " "))
					.containsAll(FileChange.statements(file.before().orElse("").replaceAll("[ \t]+", " ")));
			default -> false;
		} && !file.isCosmetic();
	}

	/** install.sh removes nothing, so files that have left the design are moved aside. */
	private static String removal(List<FileChange> own, String directory) {
		return own.stream().filter(FileChange::isRemoved).map(FileChange::path).map(path -> {
			String aside = quote(directory + path.substring(0, path.lastIndexOf('/')));
			String move = "[ ! -e " + quote(path) + " ] || { mkdir -p " + aside + " && mv --backup=numbered "
					+ quote(path) + " " + aside + "; }\n";
			return FileComparison.isOwnPath(path) ? RESTORE_LINK.formatted(quote(path), move.strip()) : move;
		}).collect(Collectors.joining());
	}

	private String command(List<FileChange> own, String more) {
		String only = own.stream().filter(file -> !file.isRemoved()).map(file -> " --only " + quote(file.path()))
				.collect(Collectors.joining());
		return only.isEmpty() ? "" : "sh install.sh " + String.join(" ", options) + more + only;
	}

	private static String paths(List<FileChange> own) {
		return Scripts.words(own.stream().map(FileChange::path).toList());
	}

	private static Map<String, List<FileChange>> byNode(List<FileChange> files) {
		return files.stream().collect(Collectors.groupingBy(FileChange::node, LinkedHashMap::new, Collectors.toList()));
	}
}
