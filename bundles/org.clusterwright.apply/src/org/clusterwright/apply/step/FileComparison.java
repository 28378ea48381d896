package org.clusterwright.apply.step;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.NodeSecrets;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.SuppliedFile;
import org.clusterwright.core.output.diff.TextLines;
import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Passwords;
import org.clusterwright.formats.corosync.SbdFile;
import org.clusterwright.formats.san.IscsiFiles;
import org.clusterwright.formats.stacks.FileMeaning;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.secrets.StandIns;
import org.clusterwright.model.stack.linux.OwnFiles;

/** Compares the files on the nodes with those of a design. */
public final class FileComparison {
	private static final int CONTEXT_LINES = 2;
	private static final int READABLE_BY_ALL = 04;
	private static final String NOT_SHOWN = "(a line that is not shown)";

	private final Design design;
	private final Optional<Design> previous;
	private final SecretSource given;
	private final boolean isLive;

	/** For nodes whose secrets do not matter. */
	public FileComparison(Design design, Optional<Design> previous) {
		this(design, previous, SecretSource.NONE, false);
	}

	/**
	 * @param given  new values for secrets; the others stay as the nodes have them
	 * @param isLive false if the nodes' files are only assumed, and so have placeholders
	 */
	FileComparison(Design design, Optional<Design> previous, SecretSource given, boolean isLive) {
		this.isLive = isLive;
		this.design = design;
		this.previous = previous;
		this.given = given;
	}

	/** Files on a file system that the node has not mounted are left out, and so are unreadable ones. */
	public List<FileChange> of(SurveyedNode node) {
		return of(node, false);
	}

	/** @param isNew whether the node is being set up. It then gets the bundle's very bytes, as verify.sh demands. */
	List<FileChange> of(SurveyedNode node, boolean isNew) {
		List<FileChange> changes = new ArrayList<>();
		for (NativeFile file : design.files(node.name())) {
			if (mountPoint(file.pathOnNode()).filter(point -> !node.lines("mounts").contains(point)).isEmpty()
					|| node.isSimulated()) {
				compare(node, file, isNew).ifPresent(changes::add);
			}
		}
		for (String path : node.paths()) {
			if (design.file(node.name(), path).isEmpty() && design.manages(ManagedFiles.partOf(path))
					&& isLeftOver(node, path)) {
				String diff = diff(node, path, node.file(path).orElseThrow(), "");
				changes.add(new FileChange(node.name(), path, node.file(path), Optional.empty(), diff, Set.of(), false,
						mountPoint(path).isPresent()));
			}
		}
		node.pendingPaths().stream().filter(path -> isRemovalPending(node, path)).forEach(path -> {
			String active = node.activeFile(path).orElse("");
			changes.add(new FileChange(node.name(), path, Optional.of(active), Optional.empty(),
					diff(node, path, active, ""), Set.of(), false, false, false, true));
		});
		return changes;
	}

	/** Whether an interrupted change has removed a file that counts until the node reboots. */
	private boolean isRemovalPending(SurveyedNode node, String path) {
		return FileKind.of(path).needsBoot() && design.file(node.name(), path).isEmpty() && node.hasSeen(path)
				&& node.file(path).isEmpty();
	}

	private Optional<String> mountPoint(String path) {
		return design.cluster().files().guard(path).filter(gate -> gate.startsWith("mount:")).map(g -> g.substring(6));
	}

	/**
	 * Only a whole file that is still as a design had it is removed. One that a package brings is left, since its
	 * program may not work without it.
	 */
	private boolean isLeftOver(SurveyedNode node, String path) {
		if (path.matches("/etc/(hosts|hostname|fstab|network/interfaces|lvm/lvm\\.conf|(drbd|sysctl|multipath|nftables)"
				+ "\\.conf|drbd\\.d/global_common\\.conf|sysconfig/(nfs|network|ip6?tables)|.*/pg_hba\\.conf)")) {
			return false;
		}
		if (FileKind.of(path) == FileKind.SBD || path.equals(IscsiFiles.INITIATOR)) {
			return false;
		}
		// No design installs a link, so this one was there before, or has been put back.
		if (isOwnPath(path) && node.link(path).filter(path::equals).isPresent()) {
			return false;
		}
		String text = node.file(path).orElseThrow();
		Optional<NativeFile> earlier = previous.flatMap(p -> p.file(node.name(), path));
		return earlier.filter(f -> f instanceof NativeFile.Whole && withPlaceholders(text, f.content().text())
				.equals(f.content().text())).isPresent() || node.isFromBundle(path)
				&& !(earlier.orElse(null) instanceof NativeFile.Patch) && !isUsersOwn(node.name(), path);
	}

	/**
	 * A bundle installs such a file as it does the design's, but no design has its content, so no rollback could bring
	 * it back. Keys and certificates stay also when no design names them anymore.
	 */
	private boolean isUsersOwn(String node, String path) {
		if (previous.flatMap(old -> old.file(node, path)).isPresent()) {
			return false;
		}
		return SuppliedFile.isNamedForTls(path) || Stream.concat(Stream.of(design), previous.stream())
				.flatMap(one -> PackingList.of(one.cluster(), one.plan()).of(PackingItem.Kind.FILE).stream())
				.anyMatch(item -> (path + "/").startsWith(item.name().replaceFirst("/?$", "/")));
	}

	private Optional<FileChange> compare(SurveyedNode node, NativeFile file, boolean isNew) {
		String path = file.pathOnNode();
		if (!node.hasSeen(path)) {
			return Optional.empty();
		}
		boolean isPatch = file instanceof NativeFile.Patch;
		String wanted = isPatch ? node.file(path).filter(text -> SbdFile.isAsDesigned(design.cluster(), path, text))
				.or(() -> node.answer("patched " + path).value()).orElse(null) : file.content().text();
		if (wanted == null) {
			// Its package is not installed yet.
			return Optional.of(new FileChange(node.name(), path, Optional.empty(), Optional.of(""),
					"@@ edited once its package is installed\n", Set.of(), false, false));
		}
		String template = StandIns.areIn(wanted) ? wanted : file.content().text();
		Optional<String> current = node.file(path).map(text -> withPlaceholders(text, template));
		Optional<String> active = node.activeFile(path).map(text -> withPlaceholders(text, template));
		boolean hasNewSecret = hasPlaceholder(node, file) || Stream.of(node.file(path), node.activeFile(path))
				.flatMap(Optional::stream).anyMatch(text -> hasOtherSecret(text, file));
		FileRights rights = new FileRights(node, file, previous.stream().flatMap(old -> old.files(node.name()).stream())
				.filter(old -> old.path().equals(file.path())).findFirst());
		int newMode = rights.mode();
		Optional<Integer> otherMode = node.mode(path).filter(mode -> !isPatch && mode != newMode);
		Optional<String> newOwner = rights.owner().filter(owner -> !node.isOwnedBy(path, owner));
		boolean isSame = current
				.filter(text -> text.equals(wanted) || !isPatch && !isNew && isRespelled(node, file, text)).isPresent();
		boolean isWritten = isSame && !hasNewSecret && otherMode.isEmpty() && newOwner.isEmpty();
		if (isWritten && !node.isPending(path)) {
			return Optional.empty();
		}
		// After an interrupted change to another design, the daemons may have either version.
		Optional<String> before = active.equals(Optional.of(wanted)) ? current : active;
		String diff = diff(node, path, before.orElse(""), wanted) + (hasNewSecret ? "@@ a secret changes\n" : "")
				+ otherMode.map(mode -> "@@ mode %o becomes %o\n".formatted(mode, newMode)).orElse("")
				+ newOwner.map("@@ the owner becomes %s\n"::formatted).orElse("")
				+ rights.heir().map("@@ it is private, and stays open to %s\n"::formatted).orElse("");
		// The file may also have been edited since the interruption.
		if (!current.equals(before) && FileKind.of(path) != FileKind.CIB
				&& current.filter(text -> text.equals(wanted) || text.startsWith(wanted + FileChange.KEPT)).isEmpty()) {
			diff += "@@ also, in the version on the disk\n" + diff(node, path, current.orElse(""), wanted);
		}
		Set<String> missing = secretsNotIn(node.file(path), wanted);
		if (node.isRootsLink(path) && isOwnPath(path)) {
			diff += "@@ a file replaces the symbolic link\n";
			// install.sh takes no value from behind a link.
			missing.addAll(file.secrets());
		}
		if (isPatch || !current.equals(Optional.of(wanted))) {
			missing.addAll(doubtfulStandIns(node, file, wanted));
		}
		missing.retainAll(file.secrets());
		return Optional.of(new FileChange(node.name(), path, before, Optional.of(wanted), diff, missing, hasNewSecret,
				mountPoint(path).isPresent(), rights.isReset(), isWritten));
	}

	private static Set<String> secretsNotIn(Optional<String> found, String wanted) {
		Set<String> missing = new TreeSet<>();
		for (String line : secretLines(wanted)) {
			if (found.stream().flatMap(String::lines).noneMatch(own -> fits(line, own))) {
				missing.addAll(Secrets.namesIn(line));
			}
		}
		// Any line fits a secret that stands alone, so install.sh keeps it only in an unchanged file.
		if (found.filter(text -> fitsLineByLine(wanted, text)).isEmpty()) {
			wanted.lines().filter(FileComparison::isSecretAlone).forEach(line -> missing.addAll(Secrets.namesIn(line)));
		}
		return missing;
	}

	/** A server takes a placeholder for its password, which everybody then knows. So the file needs a value. */
	private boolean hasPlaceholder(SurveyedNode node, NativeFile file) {
		// Those in cluster.conf are only sent to fence devices.
		boolean isClusterConf = !design.software().hasCib()
				&& file.pathOnNode().equals(design.cluster().stack().configuration().path());
		return isLive && !isClusterConf && node.file(file.pathOnNode())
				.filter(text -> !Collections.disjoint(Secrets.namesIn(text), file.secrets())).isPresent();
	}

	/**
	 * Whether somebody else has written the same settings in another way. If the file is the last design's, then it is
	 * the user who has changed a comment or the like, and wants it on the nodes.
	 */
	private boolean isRespelled(SurveyedNode node, NativeFile file, String text) {
		String path = file.pathOnNode();
		return previous.filter(old -> old.text(node.name(), path).equals(text)).isEmpty()
				&& file.secrets().stream().flatMap(name -> given.value(name).stream())
						.allMatch(value -> node.file(path).orElseThrow().contains('"' + value + '"'))
				&& FileMeaning.isSame(path, text, file.content().text());
	}

	/** In a file that changes, a password is kept only if one line fits it alone, and is not another owner's. */
	private List<String> doubtfulStandIns(SurveyedNode node, NativeFile file, String wanted) {
		String path = file.pathOnNode();
		String earlier = previous.map(old -> old.text(node.name(), path)).orElse("");
		List<String> patterns = secretLines(wanted).stream().distinct().toList();
		return patterns.stream().filter(StandIns::areIn).filter(pattern -> {
			List<String> fitting = node.file(path).stream().flatMap(String::lines).distinct()
					.filter(line -> fits(pattern, line)).toList();
			return file instanceof NativeFile.Patch || fitting.size() != 1
					|| patterns.stream().filter(other -> fits(other, fitting.getFirst())).count() > 1
					|| pattern.contains(StandIns.IN_TEXT) && earlier.contains(StandIns.IN_TEXT)
							&& !earlier.contains(pattern);
		}).flatMap(pattern -> Secrets.namesIn(pattern).stream()).toList();
	}

	private static boolean fits(String pattern, String line) {
		return !CibSecrets.valuesIn(pattern, line).isEmpty();
	}

	private static boolean fitsLineByLine(String template, String text) {
		List<String> patterns = template.lines().toList();
		List<String> lines = text.lines().toList();
		return patterns.size() == lines.size() && IntStream.range(0, lines.size())
				.allMatch(i -> patterns.get(i).equals(lines.get(i)) || fits(patterns.get(i), lines.get(i)));
	}

	/** Whether a line has a placeholder and nothing else. Every unknown line of its file is then taken for a secret. */
	public static boolean isSecretAlone(String line) {
		return line.contains(Secrets.MARK) && Secrets.PLACEHOLDER.matcher(line.strip()).matches();
	}

	/** Whether a file at this path may be in place of a link. A network change's way back restores only files. */
	public static boolean isOwnPath(String path) {
		return OwnFiles.accepts(path) && FileKind.of(path) != FileKind.NETWORK;
	}

	private static List<String> secretLines(String template) {
		return template.lines().filter(line -> line.contains(Secrets.MARK)).toList();
	}

	/** Lines that are the design's but for the values of secrets become the design's. */
	private static String withPlaceholders(String text, String template) {
		if (!template.contains(Secrets.MARK) || text.equals(template)) {
			return text;
		}
		List<String> patterns = secretLines(template);
		// The value may equal another line, such as the user's name.
		if (patterns.stream().anyMatch(FileComparison::isSecretAlone) && text.endsWith("\n")
				&& fitsLineByLine(template, text)) {
			return template;
		}
		// Lines that differ only in the secret's name are told apart by their order.
		List<String> unused = new ArrayList<>(patterns);
		Set<String> plain = template.lines().collect(Collectors.toSet());
		return Arrays.stream(text.split("\n", -1)).map(line -> plain.contains(line) ? line : Stream
				.concat(unused.stream(), patterns.stream()).filter(pattern -> fits(pattern, line)).findFirst()
				.map(pattern -> {
					unused.remove(pattern);
					return pattern;
				}).orElse(line)).collect(Collectors.joining("\n"));
	}

	private boolean hasOtherSecret(String text, NativeFile file) {
		return writtenSecrets(text, file).stream().flatMap(line -> line.entrySet().stream()).anyMatch(
				found -> given.value(found.getKey()).filter(v -> !isWritten(v, found.getValue(), file)).isPresent());
	}

	/** For each line with secrets, what a node's text has in their places. */
	private static List<Map<String, String>> writtenSecrets(String text, NativeFile file) {
		if (file.secrets().isEmpty()) {
			return List.of();
		}
		List<String> lines = List.of(text.split("\n", -1));
		List<String> patterns = List.of(withPlaceholders(text, file.content().text()).split("\n", -1));
		return IntStream.range(0, lines.size()).filter(i -> patterns.get(i).contains(Secrets.MARK))
				.mapToObj(i -> CibSecrets.valuesIn(patterns.get(i), lines.get(i))).toList();
	}

	/** The same without the file's quoting. A value counts only if it would be written in just that way. */
	public static List<Map<String, String>> secretsIn(String text, NativeFile file) {
		List<Map<String, String>> found = new ArrayList<>();
		for (Map<String, String> line : writtenSecrets(text, file)) {
			line.forEach((name, written) -> NodeSecrets.readings(written).stream()
					.filter(value -> isWritten(value, written, file)).findFirst()
					.ifPresent(value -> found.add(Map.of(name, value))));
		}
		return found;
	}

	private static boolean isWritten(String value, String written, NativeFile file) {
		try {
			return file.syntax().escape(value).equals(written);
		} catch (IllegalArgumentException e) {
			return false;
		}
	}

	/** Of a file that not everybody may read, an old line is shown only if the last design has it. */
	private String diff(SurveyedNode node, String path, String before, String after) {
		if (FileKind.of(path) == FileKind.CIB) {
			return "@@ the node's copy of the design's CIB\n";
		}
		boolean isPrivate = node.mode(path).filter(mode -> (mode & READABLE_BY_ALL) == 0).isPresent();
		Set<String> known = previous.stream().flatMap(old -> old.text(node.name(), path).lines()).map(Passwords::masked)
				.collect(Collectors.toSet());
		Map<String, String> masked = maskedLines(path, before + "\n" + after);
		boolean isWithheld = isOwnPath(path) && Stream.concat(Stream.of(design), previous.stream())
				.flatMap(one -> one.file(node.name(), path).stream()).anyMatch(NativeFile::isWithheld);
		StringBuilder diff = new StringBuilder();
		for (List<TextLines.Line> hunk : TextLines.hunks(TextLines.compare(before, after), CONTEXT_LINES)) {
			diff.append("@@ line ").append(hunk.getFirst().number()).append('\n');
			for (TextLines.Line line : hunk) {
				String written = line.text().replaceFirst("\r?\n$", "");
				String text = Passwords.masked(written);
				String shown = isWithheld ? NOT_SHOWN : Passwords.masked(masked.getOrDefault(written, written));
				diff.append(switch (line.kind()) {
					case SAME -> " " + shown;
					case ADDED -> "+" + shown;
					case REMOVED -> "-" + (isPrivate && !known.contains(text) && !isHarmless(path, text)
							? NOT_SHOWN : shown);
				}).append('\n');
			}
		}
		return diff.toString();
	}

	/** Some lines, such as those of a private key, are known as secret only by the lines before them. */
	private static Map<String, String> maskedLines(String path, String text) {
		Iterator<String> shown = PasswordFinder.masked(path, text).lines().iterator();
		Map<String, String> masked = new HashMap<>();
		text.lines().forEach(line -> masked.merge(line, shown.next(), (one, other) -> one.equals(line) ? other : one));
		return masked;
	}

	/** NetworkManager and netplan demand mode 0600 of every file. */
	private static boolean isHarmless(String path, String line) {
		return FileKind.of(path) == FileKind.NETWORK && !Secrets.mayNamePassword(line)
				&& !line.matches(".*\\b(?:pin|private|shared)[\"']?\\s*:.*");
	}
}
