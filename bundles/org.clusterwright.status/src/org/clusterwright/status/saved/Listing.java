package org.clusterwright.status.saved;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;

import org.clusterwright.status.readers.CrmMon;

/** What one output of crm_mon has beyond {@link CrmMon}, and how complete its list of resources is. */
final class Listing {
	/** With --brief, resources have no names. Those of one agent are counted, in each group and outside them. */
	static final class Count {
		String group;
		String agent;
		int active;
		int all;
		final List<String> lines = new ArrayList<>();
	}

	/** Instances of resources; 0 if the output does not say. */
	int configured;
	int disabled;
	List<String> unread = List.of();
	/** The node attributes of ping resources, each with its value when all targets answer, or else 1. */
	final Map<String, Integer> pings = new HashMap<>(Map.of("pingd", 1));
	final Map<List<String>, Count> brief = new LinkedHashMap<>();

	/** 0 for no digits. */
	static int number(String digits) {
		return digits == null || digits.isEmpty() ? 0 : Integer.parseInt(digits);
	}

	/** There is a line for each node, and each has the same total. */
	void count(String group, MatchResult line) {
		Count count = brief.computeIfAbsent(List.of(group, line.group(3)), _ -> new Count());
		count.group = group;
		count.agent = line.group(3);
		count.active += number(line.group(1));
		count.all = Math.max(count.active, number(line.group(2)));
		count.lines.add(line.group());
	}

	long active(CrmMon monitor) {
		return monitor.instances().stream().filter(CrmMon.Instance::isActive).count()
				+ brief.values().stream().mapToInt(count -> count.active).sum();
	}

	/** @param isFull whether the output is meant to list what is stopped too */
	int unlisted(CrmMon monitor, boolean isFull) {
		long listed = monitor.instances().stream().filter(one -> isFull || !one.isDisabled()).count()
				+ brief.values().stream().mapToInt(count -> count.all).sum();
		int missing = (int) Math.max(0, configured - (isFull ? 0 : disabled) - listed);
		return isFull && monitor.resources().stream().anyMatch(top -> mayHide(top, missing)) ? 0 : missing;
	}

	/** A line of a bundle stands for several instances, and so does each node of a cloned group. */
	private static boolean mayHide(CrmMon.Resource top, int missing) {
		return top.kind() == CrmMon.Kind.BUNDLE
				|| top.kind() == CrmMon.Kind.CLONE && missing % Math.max(1, top.instances().size()) == 0;
	}
}
