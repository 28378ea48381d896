package org.clusterwright.apply.storage;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.formats.setup.CopyFilesStep;

/**
 * What a node has at a mount point. Not a part of the survey, because counting a service's files takes long.
 *
 * @param hasEntries whether anything is in the directory itself, below any mount
 * @param freeBytes  the room for files in that directory
 * @param bytesAbove the size of what a server sees there
 * @param facts      the other lines of the answer. Without one, the worse case is assumed.
 */
record PathView(boolean hasEntries, boolean hasFiles, long bytes, long freeBytes, long bytesAbove, List<String> facts) {

	private static final Pattern SIZES = Pattern.compile("below ([01]) ([01]) (\\d{1,15}) (\\d{1,15}) (\\d{1,15})");
	private static final String LOSS = "loses ";
	private static final PathView UNSEEN = new PathView(true, true, 0, 0, 0, List.of());

	/**
	 * Refuses the plan if the node does not tell.
	 *
	 * @param device the one for {@link #isSameDevice}; may be empty
	 */
	static PathView ask(PredictedCluster forecast, String node, String point, String device) throws IOException {
		if (forecast.draft().isOffline()) {
			return UNSEEN;
		}
		NodeShell.Result result = forecast.shells().of(node).runUntilSilent(
				Scripts.WORK_DIRECTORY + Scripts.print(CopyFilesStep.standalone())
						+ " > \"$work/copy\"\nsh \"$work/copy\" look " + quote(point) + " " + quote(device),
				Shells.QUERY, _ -> { });
		List<String> lines = List.of(result.output().strip().split("\n"));
		Matcher sizes = SIZES.matcher(lines.getFirst());
		if (!result.isOk() || !sizes.matches()) {
			forecast.draft().known(new Fact.Unknown<>(node + " has not told what is at " + point + ": "
					+ result.lastWords()));
			return UNSEEN;
		}
		return new PathView(sizes.group(1).equals("1"), sizes.group(2).equals("1"),
				1024 * Long.parseLong(sizes.group(3)), 1024 * Long.parseLong(sizes.group(4)),
				1024 * Long.parseLong(sizes.group(5)), lines.subList(1, lines.size()));
	}

	/** Names what these files have, and what their copy will not. */
	void warnOfLosses(Draft draft) {
		facts.stream().filter(fact -> fact.startsWith(LOSS)).forEach(fact -> draft.warn(fact.substring(LOSS.length())));
	}

	/** Whether anybody has mounted a file system there. Then {@link #hasFiles} is about what that covers. */
	boolean isMounted() {
		return facts.contains("mounted");
	}

	boolean isVolumeEmpty() {
		return facts.contains("volume-is-empty");
	}

	/** Whether what is mounted there is that device, by whatever name. */
	boolean isSameDevice() {
		return facts.contains("same-device");
	}

	/** False for a database as its package has made it. */
	boolean mayHaveTables() {
		return !facts.contains("no-tables");
	}

	boolean hasSameFilesAs(PathView other) {
		return facts.stream().anyMatch(fact -> fact.startsWith("digest ") && other.facts.contains(fact));
	}

	/** @param device where the last copy went; empty for the directory below the mount */
	boolean hasRecord(CopyRecord.State state, String device) {
		return facts.contains("record " + state.word() + " " + (device.isEmpty() ? "below" : device));
	}
}
