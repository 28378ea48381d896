package org.clusterwright.core.nativeedit;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.effective.EffectiveCluster;
import org.eclipse.xtext.EcoreUtil2;

/** The owners of floating addresses, DRBD ports and minors, which also appear far from the files that define them. */
final class DistantOwners {
	private static final Pattern NUMBER = Pattern.compile("[0-9]++(?:\\.[0-9]++)*+");
	private static final int MOST = 24;

	private DistantOwners() {
	}

	/** Gives each owner that the edited lines had each number that they have now. */
	static Stream<OwnerEdit> of(EffectiveCluster cluster, String before, String typed) {
		Set<String> old = numbers(before, typed);
		return numbers(typed, before).stream().filter(number -> !old.contains(number))
				.flatMap(number -> Stream.concat(addresses(cluster, old, number), replicas(cluster, old, number)))
				.limit(MOST);
	}

	private static Stream<OwnerEdit> addresses(EffectiveCluster cluster, Set<String> old, String number) {
		return EcoreUtil2.getAllContentsOfType(cluster.design(), ServiceResource.class).stream()
				.filter(one -> "ip".equals(one.getType()) && old.contains(one.getName().split("/")[0]))
				.map(one -> OwnerEdit.rename(one, one.getName().replaceFirst("^[^/]*", number)));
	}

	private static Stream<OwnerEdit> replicas(EffectiveCluster cluster, Set<String> old, String number) {
		return cluster.replication().resources().stream().flatMap(one -> Stream.of("port", "minor")
				.filter(key -> old.contains(String.valueOf((key.equals("port") ? one.hosts().getFirst().port()
						: one.volume().minor())
				.value())))
				.flatMap(key -> OwnerEdit.setting(one.design(), key, number)));
	}

	private static Set<String> numbers(String text, String other) {
		Set<String> same = other.lines().collect(Collectors.toSet());
		return text.lines().filter(line -> !same.contains(line)).flatMap(line -> NUMBER.matcher(line).results())
				.map(found -> found.group()).collect(Collectors.toCollection(LinkedHashSet::new));
	}
}
