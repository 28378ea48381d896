package org.clusterwright.status.readers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What crm_mon says. Nodes have the cluster's names.
 *
 * @param hasController whether a DC has been elected; until then the rest may be out of date
 * @param options       the attributes of {@code cluster_options}
 * @param resources     those that are not inside another one
 * @param failCounts    those above zero
 */
public record CrmMon(boolean hasController, boolean hasQuorum, Map<String, String> options, List<Node> nodes,
		List<Resource> resources, List<Failure> failures, List<FailCount> failCounts, List<Ban> bans,
		List<Fencing> fencings) {
	/** Before 2.0.3, crm_mon has only --as-xml. */
	public static final String COMMAND = "crm_mon --one-shot --inactive $(crm_mon --version 2>&1 "
			+ "| grep -Eq '^Pacemaker (1[.]|2[.]0[.][0-2])' && echo --as-xml || echo --output-as=xml)";
	/** Pacemaker's INFINITY. */
	public static final long INFINITY = 1_000_000;

	/**
	 * @param flags      the attributes that are true
	 * @param isRemote   it runs Pacemaker Remote, and no corosync
	 * @param featureSet older versions do not tell it
	 * @param attributes its node attributes, lasting or not
	 */
	public record Node(String name, String id, Set<String> flags, boolean isRemote, Optional<FeatureSet> featureSet,
			Map<String, String> attributes) {
		public boolean isOnline() {
			return flags.contains("online");
		}

		public boolean isInStandby() {
			return flags.contains("standby");
		}

		public boolean isInMaintenance() {
			return flags.contains("maintenance");
		}

		/** It is lost, and not yet fenced. */
		public boolean isUnclean() {
			return flags.contains("unclean");
		}

		public boolean isJoining() {
			return flags.contains("pending");
		}

		public boolean isLeaving() {
			return isOnline() && flags.contains("shutdown");
		}
	}

	public enum Kind {
		PRIMITIVE, GROUP, CLONE, BUNDLE
	}

	/** @param ids its own ID, and those of all that is inside */
	public record Resource(String id, Kind kind, boolean isPromotable, boolean isDisabled, Set<String> ids,
			List<Instance> instances) {
	}

	/**
	 * A primitive, or one instance of a cloned primitive.
	 *
	 * @param numberedId ends in a number, as in "ip:1", if the instances of its clone are not alike
	 * @param top        the ID of the outermost group, clone or bundle around it, or else its own
	 * @param group      empty if it is in none
	 * @param nodes      more than one if it is active where it should not be
	 * @param pending    the operation under way, such as Starting; may be empty
	 * @param isDisabled its target role, or that of something around it, is Stopped
	 * @param flags      the attributes that are true
	 */
	public record Instance(String numberedId, String top, String group, String agent, String role, List<String> nodes,
			String targetRole, String pending, boolean isDisabled, boolean isManaged, Set<String> flags) {
		/** The ID of its primitive. */
		public String id() {
			return withoutNumber(numberedId);
		}

		public boolean isActive() {
			return flags.contains("active");
		}

		public boolean isFailed() {
			return flags.contains("failed");
		}

		public boolean isFailureIgnored() {
			return flags.contains("failure_ignored");
		}

		public boolean isBlocked() {
			return flags.contains("blocked");
		}

		/** It is no longer in the configuration. */
		public boolean isOrphaned() {
			return flags.contains("orphaned");
		}

		public boolean isPromoted() {
			return role.equals("Promoted") || role.equals("Master");
		}

		public boolean isFenceDevice() {
			return agent.startsWith("stonith:");
		}

		/** A guest is on two nodes in a live migration, and a deleted clone is listed as one resource. */
		public boolean isActiveTwice() {
			return nodes.size() > 1 && !isChanging() && !isFenceDevice() && !isOrphaned()
					&& (isBlocked() || !isManaged || !agent.matches(".*:(VirtualDomain|Xen)"));
		}

		/** It is being started, stopped, promoted, demoted or migrated. */
		public boolean isChanging() {
			return role.endsWith("ing") || !pending.isEmpty() && !pending.equals("Monitoring");
		}
	}

	/**
	 * A failed action.
	 *
	 * @param key    tells it from earlier failures of the same operation
	 * @param reason in the agent's words, which may hold a password
	 * @param attributes all that crm_mon says about it
	 */
	public record Failure(String key, String resource, String task, String node, String reason,
			Map<String, String> attributes) {
	}

	/** How often a primitive has failed on a node, and after how many failures it may no longer run there. */
	public record FailCount(String resource, String node, long count, long threshold) {
		public boolean isAtThreshold() {
			return threshold > 0 && count >= threshold;
		}
	}

	/** A location constraint with a negative score. */
	public record Ban(String id, String resource, String node, long score, boolean promotedOnly) {
		public boolean isDrbds() {
			return id.startsWith("drbd-fence-by-handler");
		}
	}

	/** An entry in the fencer's history. */
	public record Fencing(String target, String action, String status, String delegate, String completed,
			String reason) {
	}

	/** Empty if the XML is missing, cut off or reports an error. Text around it does not matter. */
	public static Optional<CrmMon> read(String text) {
		return CrmMonReader.read(text);
	}

	/** Reads a {@code resources} element that was sent without the rest. Empty if it is missing or cut off. */
	public static Optional<List<Resource>> readResources(String text) {
		return CrmMonReader.readResources(text);
	}

	/** An ID without the number of a clone's instance. */
	public static String withoutNumber(String id) {
		return id.indexOf(':') < 0 ? id : id.replaceFirst(":\\d+$", "");
	}

	public boolean isInMaintenance() {
		return "true".equals(options.get("maintenance-mode"));
	}

	public boolean stopsAllResources() {
		return "true".equals(options.get("stop-all-resources"));
	}

	public boolean hasFencing() {
		return !"false".equals(options.get("stonith-enabled")) && !"false".equals(options.get("fencing-enabled"));
	}

	public Optional<Node> node(String name) {
		return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
	}

	public List<String> onlineNodes() {
		return nodes.stream().filter(Node::isOnline).map(Node::name).toList();
	}

	public List<Instance> instances() {
		return resources.stream().flatMap(resource -> resource.instances().stream()).toList();
	}
}
