package org.clusterwright.apply.storage;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.EffectiveCluster;

/** The storage that a CIB names. Once Pacemaker manages a part, only Pacemaker may start, mount or stop it. */
final class ManagedStorage {
	private static final Pattern NAME = Pattern.compile("<nvpair .*\\bname=\"(\\w+)\"");
	private static final Pattern VALUE = Pattern.compile("\\bvalue=\"([^\"]*)\"");
	private static final Pattern POSTGRES = Pattern.compile("<primitive .*type=\"pgsql(ms)?\"");

	private final EffectiveCluster cluster;
	private final Set<String> parameters = new HashSet<>();
	private boolean hasPostgres;

	/** Both cibadmin and the generated file put each element on a line of its own. */
	ManagedStorage(EffectiveCluster cluster, Collection<String> cibLines) {
		this.cluster = cluster;
		for (String line : cibLines) {
			Matcher name = NAME.matcher(line);
			Matcher value = VALUE.matcher(line);
			if (name.find() && value.find()) {
				parameters.add(name.group(1) + "="
						+ (name.group(1).equals("device") ? usualPath(cluster, value.group(1)) : value.group(1)));
			}
			hasPostgres |= POSTGRES.matcher(line).find();
		}
	}

	/** DRBD devices and logical volumes have several paths. */
	static String usualPath(EffectiveCluster cluster, String device) {
		return cluster.replication().at(device).flatMap(resource -> resource.volumeAt(device))
				.map(volume -> volume.device().value())
				.or(() -> cluster.volumes().at(device).map(volume -> volume.device().value()))
				.orElseGet(() -> cluster.partitions().stablePath(device));
	}

	boolean hasDrbd(String resource) {
		return parameters.contains("drbd_resource=" + resource);
	}

	boolean hasGroup(String group) {
		return parameters.contains("vgname=" + group);
	}

	boolean hasFileSystem(String device) {
		return parameters.contains("device=" + usualPath(cluster, device));
	}

	boolean hasGuest(String name) {
		return parameters.stream().anyMatch(p -> p.startsWith("config=") && p.endsWith("/" + name + ".xml"));
	}

	boolean hasAnyPostgres() {
		return hasPostgres;
	}

	/** {@code data} is the data directory, which a resource need not state. */
	boolean hasPostgres(String data) {
		return parameters.contains("pgdata=" + data)
				|| hasPostgres && parameters.stream().noneMatch(p -> p.startsWith("pgdata="));
	}
}
