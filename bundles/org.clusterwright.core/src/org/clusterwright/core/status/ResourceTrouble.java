package org.clusterwright.core.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.core.status.Tags.Tag;

/**
 * A resource that Pacemaker should run and does not, or may not run on some node because it failed there too often.
 *
 * @param fence   it is a fence device: without it nodes cannot be fenced, and nobody sees a difference until one must be
 * @param running it runs somewhere
 * @param blocked nodes in the cluster where its fail count forbids it, by the cluster's names
 * @param why     it failed last, as Pacemaker says; empty where it did not fail
 */
public record ResourceTrouble(String name, boolean fence, boolean running, List<String> blocked, String why) {
	private static final Pattern OPERATION = Pattern.compile("(.+)_[a-z-]+_\\d+");
	private static final Set<String> CONTAINERS = Set.of("clone", "group", "bundle");

	public ResourceTrouble {
		blocked = List.copyOf(blocked);
	}

	/** From the tags of {@code crm_mon}. */
	static List<ResourceTrouble> of(List<Tag> tags) {
		if (tags.stream().anyMatch(t -> t.name().equals("cluster_options") && (t.is("stop-all-resources") || t.is("maintenance-mode")))) {
			return List.of();
		}
		Map<String, Set<String>> blocked = blocked(tags);
		Map<String, String> failures = failures(tags);
		Map<String, ResourceTrouble> found = new LinkedHashMap<>();
		int unwanted = Integer.MAX_VALUE;
		for (Tag tag : tags) {
			unwanted = tag.depth() <= unwanted ? Integer.MAX_VALUE : unwanted;
			if (unwanted == Integer.MAX_VALUE && CONTAINERS.contains(tag.name()) && !isWanted(tag)) {
				unwanted = tag.depth();
			} else if (unwanted == Integer.MAX_VALUE && tag.name().equals("resource") && !tag.get("id").isEmpty() && !tag.get("role").isEmpty() && isWanted(tag)) {
				String id = tag.get("id");
				// A clone has a name for each instance, where they are not alike.
				String plain = id.replaceFirst(":\\d+$", "");
				boolean running = tag.is("active") || found.containsKey(plain) && found.get(plain).running;
				found.put(plain, new ResourceTrouble(plain, tag.get("resource_agent").startsWith("stonith:"), running, List.copyOf(blocked.getOrDefault(plain, Set.of())), failures.getOrDefault(plain, "")));
			}
		}
		return found.values().stream().filter(t -> !t.blocked.isEmpty() || !t.running && !t.waitsForPeer(tags)).toList();
	}

	/** A node's fence device is usually banned from that node, so it is rightly stopped while the node is the only one left. */
	private boolean waitsForPeer(List<Tag> tags) {
		List<String> online = tags.stream().filter(t -> t.name().equals("node") && t.is("online")).map(t -> t.get("name")).toList();
		return fence && why.isEmpty() && online.size() == 1
				&& tags.stream().anyMatch(t -> t.name().equals("ban") && t.get("resource").equals(name) && online.contains(t.get("node")));
	}

	/** Neither switched off nor taken out of the cluster's hands. */
	private static boolean isWanted(Tag tag) {
		return !tag.get("target_role").equalsIgnoreCase("stopped") && !tag.is("disabled") && !tag.get("managed").equals("false") && !tag.is("orphaned") && !tag.is("maintenance");
	}

	private static Map<String, Set<String>> blocked(List<Tag> tags) {
		Set<String> online = new LinkedHashSet<>();
		Map<String, Set<String>> blocked = new HashMap<>();
		String node = "";
		for (Tag tag : tags) {
			if (tag.name().equals("node")) {
				node = tag.get("name");
				if (tag.is("online")) {
					online.add(node);
				}
			} else if (tag.name().equals("resource_history") && online.contains(node) && isBlocked(tag)) {
				blocked.computeIfAbsent(tag.get("id").replaceFirst(":\\d+$", ""), r -> new LinkedHashSet<>()).add(node);
			}
		}
		return blocked;
	}

	private static boolean isBlocked(Tag history) {
		Optional<Long> count = number(history.get("fail-count"));
		return history.get("fail-count").equals("INFINITY") || count.isPresent() && number(history.get("migration-threshold")).filter(t -> t > 0 && count.get() >= t).isPresent();
	}

	private static Optional<Long> number(String text) {
		return text.matches("[0-9]{1,18}") ? Optional.of(Long.parseLong(text)) : Optional.empty();
	}

	private static Map<String, String> failures(List<Tag> tags) {
		Map<String, String> failures = new HashMap<>();
		for (Tag tag : tags) {
			Matcher operation = OPERATION.matcher(tag.get("op_key"));
			if (tag.name().equals("failure") && operation.matches()) {
				List<String> words = new ArrayList<>(List.of(tag.get("exitreason"), tag.get("exitstatus"), tag.get("status")));
				words.removeIf(w -> w.isBlank() || w.equals("complete"));
				failures.put(operation.group(1).replaceFirst(":\\d+$", ""), words.isEmpty() ? "unknown error" : words.get(0));
			}
		}
		return failures;
	}
}
