package org.clusterwright.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A bond as the kernel has it, from {@code /proc/net/bonding}. {@code active} is the link in use; only active-backup has one. */
public record BondState(String name, boolean up, Optional<String> active, List<Link> links) {
	/**
	 * @param failures how often it was lost since the bond was made
	 * @param waiting  it has a link again, and the bond takes it back after its up delay
	 */
	public record Link(String name, boolean up, long failures, String mac, boolean waiting) {
	}

	public BondState {
		links = List.copyOf(links);
	}

	static BondState of(String name, List<String> lines, Map<String, Boolean> carriers) {
		List<Link> links = new ArrayList<>();
		boolean up = false;
		boolean delays = false;
		Optional<String> active = Optional.empty();
		for (String line : lines) {
			int colon = line.indexOf(": ");
			String value = colon < 0 ? "" : line.substring(colon + 2).strip();
			Link last = links.isEmpty() ? null : links.get(links.size() - 1);
			switch (colon < 0 ? "" : line.substring(0, colon).strip()) {
				case "Currently Active Slave" -> active = Optional.of(value).filter(v -> !v.equals("None"));
				case "Up Delay (ms)" -> delays = !value.equals("0");
				case "Slave Interface" -> links.add(new Link(value, false, 0, "", false));
				case "MII Status" -> {
					if (last == null) {
						up = value.equals("up");
					} else {
						// Older kernels say "down" during the delay.
						boolean waiting = value.equals("going back")
								|| value.equals("down") && delays && carriers.getOrDefault(last.name(), false);
						links.set(links.size() - 1, new Link(last.name(), value.equals("up"), last.failures(), last.mac(), waiting));
					}
				}
				case "Link Failure Count" -> {
					if (last != null && value.matches("[0-9]{1,18}")) {
						links.set(links.size() - 1, new Link(last.name(), last.up(), Long.parseLong(value), last.mac(), last.waiting()));
					}
				}
				case "Permanent HW addr" -> {
					if (last != null) {
						links.set(links.size() - 1, new Link(last.name(), last.up(), last.failures(), value, last.waiting()));
					}
				}
				default -> {
				}
			}
		}
		return new BondState(name, up, active, links);
	}
}
