package org.clusterwright.formats;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FileAccess;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.RawSecrets;

/**
 * A generated file: for one node, or where {@code node} is absent the same for every node. Its owner is root:root unless {@link #access} says otherwise; {@code mode} is the
 * POSIX mode.
 */
public sealed interface NativeFile {
	/** Where it lies in the node's tree of the output. */
	NativePath path();

	/** Without rights for anybody but the owner where a password is in it. */
	int mode();

	NativeSyntax syntax();

	TracedText content();

	Optional<EffectiveNode> node();

	/** What the design sets for the node. Elsewhere, a file with a password stays private. */
	default FileAccess access() {
		return FileAccess.of(content().originAt(0).filter(Origin.Set.class::isInstance).map(Origin::element).orElse(null));
	}

	/** Its mode on the node. */
	default int installedMode() {
		return access().mode().orElse(mode());
	}

	/** Whether it is a file of the user's of which no plan, report or document shows a line. */
	default boolean isWithheld() {
		return content().originAt(0).map(Origin::element).filter(source -> source instanceof Raw raw && RawSecrets.isWithheld(raw)).isPresent();
	}

	/** Whether its placeholders stay on the node too, because a step fills them in as it reads the file. */
	default boolean keepsPlaceholders() {
		return false;
	}

	/** The secrets whose values go into the file when it is written or installed. */
	default Set<String> secrets() {
		return keepsPlaceholders() ? Set.of() : Secrets.namesIn(content().text());
	}

	private static int restricted(int mode, TracedText content, NativeSyntax syntax) {
		return Passwords.in(content, syntax) ? mode & 0700 : mode;
	}

	/** A file that is ours whole. */
	record Whole(NativePath path, int mode, NativeSyntax syntax, TracedText content, Optional<EffectiveNode> node, boolean keepsPlaceholders) implements NativeFile {
		public Whole(NativePath path, int mode, NativeSyntax syntax, TracedText content, Optional<EffectiveNode> node) {
			this(path, mode, syntax, content, node, false);
		}

		public Whole {
			Objects.requireNonNull(path);
			Objects.requireNonNull(content);
			Objects.requireNonNull(node);
			mode = restricted(mode, content, syntax);
		}
	}

	/** An idempotent awk program that changes a file which the node already has: {@code awk -f PATCH < target > new}. */
	record Patch(NativePath target, TracedText content, Optional<EffectiveNode> node) implements NativeFile {
		public static final String DIRECTORY = "/.clusterwright/patches";
		/** Files that a node may lack and that are then made from nothing, with their modes; install.sh knows the same. All others come with their packages. */
		private static final Map<String, Integer> MADE_ANEW = Map.of("/etc/sysconfig/iptables", 0600, "/etc/sysconfig/ip6tables", 0600,
				"/etc/sysctl.conf", 0644, "/etc/multipath.conf", 0600);

		/** The mode of a target that is made where there is none; absent where it must be there. */
		public Optional<Integer> modeOfNewTarget() {
			return Optional.ofNullable(MADE_ANEW.get(target.text()));
		}

		@Override
		public NativePath path() {
			return pathFor(target);
		}

		/** Where the patch for a file lies. */
		public static NativePath pathFor(NativePath target) {
			return NativePath.of(DIRECTORY, target.text().substring(1).replace('/', '-') + ".awk");
		}

		@Override
		public int mode() {
			return restricted(0644, content, syntax());
		}

		@Override
		public NativeSyntax syntax() {
			return NativeSyntax.AWK;
		}
	}

	/** A script of the procedure, run by hand in the order of the names; its head says what it destroys. */
	record Step(String name, TracedText content, Optional<EffectiveNode> node) implements NativeFile {
		public static final String DIRECTORY = "/.clusterwright/steps";

		@Override
		public NativePath path() {
			return NativePath.of(DIRECTORY, name);
		}

		@Override
		public int mode() {
			return restricted(0755, content, syntax());
		}

		@Override
		public NativeSyntax syntax() {
			return NativeSyntax.SHELL;
		}
	}

	/** The path on the node of the file that it is, or edits. */
	default String pathOnNode() {
		return (this instanceof Patch patch ? patch.target() : path()).text();
	}
}
