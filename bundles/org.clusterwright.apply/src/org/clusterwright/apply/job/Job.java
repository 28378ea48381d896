package org.clusterwright.apply.job;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

import org.clusterwright.apply.drill.DrillScope;

/**
 * What an operator asks for.
 *
 * @param node    empty for the whole cluster
 * @param command what an update runs in place of the package manager; or empty. It may hold a password.
 * @param without the nodes and fence devices that the user knows to be down
 * @param folder  what an update takes its packages from, in place of the repositories
 */
public record Job(Kind kind, String node, String command, List<String> without, DrillScope drill,
		Optional<FolderUpdate> folder) {
	public enum Kind {
		UPDATE, REBOOT, STOP, START, FENCE, CONFIRM_FENCED, CRASH, DRILL
	}

	public Job(Kind kind, String node, String command, List<String> without, DrillScope drill) {
		this(kind, node, command, without, drill, Optional.empty());
	}

	/** As they are typed, and as the journal has them. */
	public String words() {
		return kind.name().toLowerCase(Locale.ROOT).replace('_', '-') + (node.isEmpty() ? "" : " " + node)
				+ (command.isEmpty() ? "" : " --command COMMAND") + (folder.isEmpty() ? "" : " --packages DIR")
				+ drill.words();
	}

	/** What the placeholder in its words stands for. A job resumes another only if this is the same too. */
	public String argument() {
		return folder.map(update -> update.updates().identity()).orElse(command);
	}

	/** Whoever holds the lock may be waiting for just this, so it must not wait for the lock. */
	public boolean isFencing() {
		return kind == Kind.FENCE || kind == Kind.CONFIRM_FENCED;
	}
}
