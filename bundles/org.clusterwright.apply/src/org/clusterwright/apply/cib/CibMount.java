package org.clusterwright.apply.cib;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.effective.AgentNeeds;

/** A file system that Pacemaker mounts, in one version of the CIB. */
public record CibMount(CibElement primitive, String point, String device) {
	/** The outer ones come first. */
	public static List<CibMount> all(CibElement cib) {
		return cib.configuration().all("primitive").filter(primitive -> primitive.get("type").equals("Filesystem"))
				.map(primitive -> new CibMount(primitive, plain(value(primitive, "directory")),
				value(primitive, "device")))
				.filter(mount -> mount.point.startsWith("/")).sorted(Comparator.comparing(CibMount::point)).toList();
	}

	/** A path without needless slashes. */
	public static String plain(String path) {
		return DataPlaces.plain(path);
	}

	private static String value(CibElement primitive, String name) {
		return primitive.pair("instance_attributes", name).map(pair -> pair.get("value")).orElse("");
	}

	public boolean contains(String path) {
		return path.startsWith(point + "/");
	}

	/** The IDs of what starts after it, in its group or by an order, and is not storage itself. */
	public List<String> users() {
		CibElement top = primitive.topResource();
		CibElement configuration = top.parent().parent();
		Map<String, CibElement> ids = configuration.byId();
		Set<CibElement> later = top.all("primitive").dropWhile(member -> member != primitive)
				.collect(Collectors.toCollection(LinkedHashSet::new));
		for (int known = 0; known < later.size();) {
			known = later.size();
			configuration.all("rsc_order").forEach(order -> Stream.concat(Stream.of(order.get("first"),
					order.get("then")),
					order.all("resource_ref").map(CibElement::id)).map(ids::get).filter(Objects::nonNull)
					.dropWhile(resource -> resource.all("primitive").noneMatch(later::contains)).skip(1)
					.flatMap(resource -> resource.all("primitive")).toList().forEach(later::add));
		}
		return later.stream().filter(user -> !user.get("type").equals("drbd") && Collections
				.disjoint(AgentNeeds.facts(user.get("type"), "is"), List.of("mount", "volume"))).map(CibElement::id)
				.toList();
	}
}
