package org.clusterwright.formats;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;

/**
 * A script of the procedure, with the head that every such script has: what it does, what it destroys, where it runs. It refuses to run elsewhere, asks before it
 * destroys anything, and says at an error what to do. Offers the shell functions {@code say}, {@code die}, {@code confirm} and {@code must_be_blank}.
 */
public final class StepScript {
	private static final String FUNCTIONS = """
			set -eu
			PATH=$PATH:/sbin:/usr/sbin
			LC_ALL=C
			export PATH LC_ALL

			say() {
				printf '%s\\n' "$*"
			}
			die() {
				trap - EXIT
				printf '%s: %s\\n' "$0" "$*" >&2
				exit 1
			}
			trap '[ "$?" = 0 ] || printf "%s: stopped at the error above. Fix the cause and run it again; completed work is skipped.\\n" "$0" >&2' EXIT
			""";
	private static final String HERE = """
			here() {
				case " $hosts " in
				*" $(uname -n) "*) ;;
				*) die "this is $(uname -n), but the script is for $hosts; nothing was changed" ;;
				esac
				[ "$(id -u)" = 0 ] || die "this script must be run as root"
			}
			""";
	private static final String CONFIRM = """
			confirm() {
				printf '%s\\nType yes to continue: ' "$1"
				read -r answer || answer=
				case $answer in
				[Yy][Ee][Ss]) ;;
				*) die "stopped; nothing was changed" ;;
				esac
			}
			""";
	/** A partition that is blank may still be described by the table it is in, so what counts is a TYPE or a partition table of its own. */
	private static final String BLANK = """
			# Refuses a device that is missing, cannot be read, or holds anything that blkid(8) recognizes.
			must_be_blank() {
				[ -b "$1" ] || die "$1 does not exist"
				found=0
				what=$(blkid -p -s TYPE -s PTTYPE "$1" 2>&1) || found=$?
				[ "$found" = 2 ] || [ "$found$what" = 0 ] || die "$1 already contains data; nothing was changed: ${what:-several signatures}. If you no longer need the data: dd if=/dev/zero of=$1 bs=1M count=10"
				is_readable "$1" ||
					die "$1 cannot be read, so it may contain data; nothing was changed. Look for the cause with dmesg"
			}
			""";

	private static final int USUAL_LENGTH = 4096;

	private final Optional<EffectiveNode> node;
	private final TracedWriter out = new TracedWriter(USUAL_LENGTH);
	private final Origin fixed;

	/** A script for one node. {@code destroys} is empty for a script that destroys nothing. */
	public StepScript(EffectiveNode node, Origin fixed, List<String> what, String destroys) {
		this(Optional.of(node), List.of(node), fixed, what, destroys);
		line("here");
	}

	/**
	 * A script for one node that runs before the node has rebooted with its full host name. It accepts the same names
	 * as install.sh: installers often set only the first part.
	 */
	public static StepScript beforeRenaming(EffectiveNode node, Origin fixed, List<String> what) {
		return beforeRenaming(Optional.of(node), List.of(node), fixed, what);
	}

	/** The same for a script that several nodes share. */
	public static StepScript beforeRenaming(List<EffectiveNode> nodes, Origin fixed, List<String> what) {
		return beforeRenaming(Optional.empty(), nodes, fixed, what);
	}

	private static StepScript beforeRenaming(Optional<EffectiveNode> owner, List<EffectiveNode> nodes, Origin fixed,
			List<String> what) {
		StepScript script = new StepScript(owner, nodes, fixed, what, "");
		for (EffectiveNode node : nodes) {
			String host = node.systemName().value();
			String others = Stream.of(host.split("\\.", 2)[0], node.name().value()).filter(n -> !n.equals(host))
					.distinct().map(n -> " " + n).collect(Collectors.joining());
			if (!others.isEmpty()) {
				script.line(node.name().origin(), "hosts=$hosts" + ShellWords.quote(others));
			}
		}
		return script.line("here");
	}

	/** A script that is the same on several nodes, or for one node where {@code node} is there. */
	public static StepScript forNodes(Optional<EffectiveNode> node, List<EffectiveNode> nodes, Origin fixed, List<String> what, String destroys) {
		return new StepScript(node, nodes, fixed, what, destroys).line("here");
	}

	/** As {@link #forNodes}, but it can also be given a disk's image as its first argument, for a rehearsal on any machine. */
	public static StepScript forDisk(Optional<EffectiveNode> node, List<EffectiveNode> nodes, Origin fixed, List<String> what, String destroys) {
		return new StepScript(node, nodes, fixed, what, destroys).line("[ -f \"${1:-}\" ] || here");
	}

	private StepScript(Optional<EffectiveNode> node, List<EffectiveNode> nodes, Origin fixed, List<String> what, String destroys) {
		this.node = node;
		this.fixed = fixed;
		out.line(fixed, "#!/bin/sh");
		what.forEach(line -> out.line(fixed, line.isEmpty() ? "#" : "# " + ShellWords.comment(line)));
		out.line(fixed, "# Destroys: " + (destroys.isEmpty() ? "nothing." : ShellWords.comment(destroys)));
		out.put(fixed, "# Runs on: ");
		hosts(nodes, ", ", ShellWords::comment);
		out.line(fixed, ", as root.");
		out.put(fixed, FUNCTIONS);
		if (!destroys.isEmpty()) {
			out.put(fixed, CONFIRM).put(fixed, TargetChecks.READABLE + BLANK);
		}
		out.put(fixed, "hosts='");
		hosts(nodes, " ", host -> host.replace("'", ""));
		out.line(fixed, "'").put(fixed, HERE);
	}

	private void hosts(List<EffectiveNode> nodes, String between, UnaryOperator<String> word) {
		for (int i = 0; i < nodes.size(); i++) {
			Effective<String> uname = nodes.get(i).systemName();
			out.put(fixed, i == 0 ? "" : between).put(uname.origin(), word.apply(uname.value()));
		}
	}

	public StepScript line(Origin origin, String line) {
		out.line(origin, line);
		return this;
	}

	/** A line of the script itself. */
	public StepScript line(String line) {
		return line(fixed, line);
	}

	public TracedWriter out() {
		return out;
	}

	public NativeFile.Step finish(String name) {
		return new NativeFile.Step(name, out.finish(), node);
	}
}
