package org.clusterwright.model.effective;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.design.Service;
import org.clusterwright.model.values.Address;

/** A share of a server outside the cluster that a per-node service mounts everywhere, for guests and other services to keep their files on. */
public record NetworkMount(EffectiveService service, EffectiveResource resource, Effective<String> point) {
	/** None on a stack that cannot make a service wait for one. */
	public static List<NetworkMount> all(EffectiveCluster cluster) {
		return cluster.theme(All.class, () -> new All(collect(cluster))).mounts();
	}

	private record All(List<NetworkMount> mounts) {
	}

	private static List<NetworkMount> collect(EffectiveCluster cluster) {
		if (!cluster.stack().conventions().storageScripts().isEmpty()) {
			return List.of();
		}
		return Statements.all(cluster.design(), Service.class).stream().filter(Service::isPerNode).flatMap(s -> cluster.services().instances(s).stream().limit(1))
				.flatMap(s -> s.all().stream().map(cluster.services()::definition).filter(r -> r.type().equals("netfs"))
						.flatMap(r -> r.parameter("mountpoint").map(p -> new NetworkMount(s, r, p.value())).stream())).toList();
	}

	public static Optional<NetworkMount> at(EffectiveCluster cluster, String path) {
		return all(cluster).stream().filter(m -> m.holds(path)).findFirst();
	}

	/** Those that hold the disks of a guest, or a path in the parameters of a service's resources. */
	public static List<NetworkMount> usedBy(EffectiveCluster cluster, EffectiveService user) {
		return all(cluster).stream().filter(m -> m.service.design() != user.design() && paths(cluster, user).anyMatch(m::holds)).toList();
	}

	private static Stream<String> paths(EffectiveCluster cluster, EffectiveService user) {
		return (user.isVm() ? cluster.guests().runBy(user).stream().flatMap(g -> g.diskPaths().stream())
				: user.all().stream().flatMap(r -> cluster.services().definition(r).parameters().stream()).map(Parameter::value)).map(Effective::value);
	}

	public boolean holds(String path) {
		return (path + "/").startsWith(point.value().replaceFirst("/*$", "/"));
	}

	/** A parameter of the mount, or the empty string. */
	public String value(String key) {
		return resource.parameter(key).map(p -> p.value().value()).orElse("");
	}

	/** Absent for a name that the design does not know. */
	public Optional<Address> server(EffectiveCluster cluster) {
		String host = value("host");
		return AddressOwners.address(host).or(() -> cluster.addressOwners().of(host).map(AddressOwners.Owner::address));
	}
}
