package org.clusterwright.core.output.write;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;

import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.model.effective.Secrets;

/**
 * The files of a plan with the values of secrets in place of the placeholders, as they go to disk and nowhere else. A placeholder without a
 * value stays.
 */
public record SecretInsertion(List<TreeFile> files, Set<String> missing, List<Unwritable> unwritable) {
	/** Below this directory of a node's tree lie the files that still have placeholders. No program looks there. */
	public static final String WAITING = "/.clusterwright/needs-secrets";

	/** A secret whose value the syntax of a file cannot say. */
	public record Unwritable(String secret, String path, String reason) {
	}

	public SecretInsertion {
		files = List.copyOf(files);
		unwritable = List.copyOf(unwritable);
	}

	public static SecretInsertion into(Plan plan, SecretSource secrets) {
		return into(plan, secrets, file -> !file.secrets().isEmpty());
	}

	/** Also the files that keep their placeholders until a step loads them: to find out beforehand whether the values will do. */
	public static SecretInsertion everywhere(Plan plan, SecretSource secrets) {
		return into(plan, secrets, file -> true);
	}

	/**
	 * Moves each file that lacks a value away from its path, since a server would take the placeholder for its password.
	 * The cluster only logs in with the passwords of cluster.conf, so that stays. So does cib.xml, which Pacemaker does
	 * not read: the step that loads it looks for it there, and fills it in. See {@link #ofResourcesInCib}.
	 */
	public static List<TreeFile> withoutPlaceholders(List<TreeFile> files) {
		return files.stream().map(file -> !waits(file) ? file
				: new TreeFile(file.node(), new NativePath(WAITING + file.path().text()), file.mode(), file.content())).toList();
	}

	/**
	 * The secrets that cib.xml has outside of fence devices. Loaded without its step, the file could make their
	 * placeholders the passwords of servers, as of an iSCSI target.
	 */
	public static Set<String> ofResourcesInCib(List<TreeFile> files) {
		Set<String> names = new TreeSet<>();
		for (TreeFile file : files) {
			if (!file.path().text().equals("/etc/pacemaker/cib.xml")) {
				continue;
			}
			for (String part : file.text().split("<primitive |</primitive>")) {
				if (!part.substring(0, part.indexOf('>') + 1).contains("class=\"stonith\"")) {
					names.addAll(Secrets.namesIn(part));
				}
			}
			// All nodes have the same.
			break;
		}
		return names;
	}

	private static boolean waits(TreeFile file) {
		// Every file with a placeholder is private. Steps and patches are no server's files.
		return (file.mode() & 077) == 0 && !file.path().text().matches("/etc/(pacemaker/cib\\.xml|cluster/cluster\\.conf)|/\\.clusterwright/.*")
				&& !Secrets.namesIn(file.text()).isEmpty();
	}

	private static SecretInsertion into(Plan plan, SecretSource secrets, Predicate<NativeFile> takesValues) {
		Set<String> missing = new TreeSet<>();
		List<Unwritable> unwritable = new ArrayList<>();
		List<TreeFile> files = new ArrayList<>();
		for (NodeTree tree : plan.trees()) {
			for (NativeFile file : tree.files()) {
				String text = file.content().text();
				String filled = takesValues.test(file) ? fill(text, file, secrets, missing, unwritable) : text;
				files.add(new TreeFile(tree.name(), file.path(), file.mode(), filled.getBytes(StandardCharsets.UTF_8)));
			}
		}
		return new SecretInsertion(files, missing, unwritable);
	}

	private static String fill(String text, NativeFile file, SecretSource secrets, Set<String> missing, List<Unwritable> unwritable) {
		StringBuilder out = new StringBuilder();
		Matcher placeholder = Secrets.PLACEHOLDER.matcher(text);
		int end = 0;
		while (placeholder.find()) {
			out.append(text, end, placeholder.start());
			end = placeholder.end();
			String name = placeholder.group(1);
			Optional<String> value = secrets.value(name);
			if (value.isEmpty()) {
				missing.add(name);
			}
			out.append(value.map(v -> escape(file.syntax(), name, v, file.path().text(), unwritable)).orElse(placeholder.group()));
		}
		return out.append(text, end, text.length()).toString();
	}

	private static String escape(NativeSyntax syntax, String name, String value, String path, List<Unwritable> unwritable) {
		try {
			return syntax.escape(value);
		} catch (IllegalArgumentException e) {
			Unwritable found = new Unwritable(name, path, e.getMessage());
			if (!unwritable.contains(found)) {
				unwritable.add(found);
			}
			return "";
		}
	}
}
