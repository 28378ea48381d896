package org.clusterwright.practice;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A practice cluster as its hardware sees it, whatever the cluster software believes.
 *
 * @param nodes  in the design's order
 * @param failed the names of the parts that are broken, including nodes that have crashed
 * @param guests the nodes that run each guest that has ever been started; a node that has crashed holds its guests until it loses power
 */
public record PracticeState(Map<String, Power> nodes, Set<String> failed, Map<String, List<String>> guests, List<Event> ranTwice) {
	public enum Power {
		OFF("off"), FIRMWARE("booting"), RUNNING("running"), HUNG("crashed");

		private final String word;

		Power(String word) {
			this.word = word;
		}

		public String word() {
			return word;
		}
	}

	/** The nodes that are in this state. */
	public List<String> nodes(Power power) {
		return nodes.keySet().stream().filter(n -> nodes.get(n) == power).toList();
	}

	/** Whether nothing is broken and every node runs. */
	public boolean isWhole() {
		return failed.isEmpty() && nodes(Power.RUNNING).size() == nodes.size();
	}

	public List<String> guestsOn(String node) {
		return guests.keySet().stream().filter(g -> guests.get(g).contains(node)).sorted().toList();
	}
}
