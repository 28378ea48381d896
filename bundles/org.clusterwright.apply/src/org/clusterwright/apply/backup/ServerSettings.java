package org.clusterwright.apply.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ServicePrograms;

/**
 * Where the servers that a cluster runs have their settings. People edit those by hand, and a server with its package's
 * settings may not find its data, as Redis does not without "appendonly".
 */
final class ServerSettings {
	/** By patterns for the units' names, where a directory has another name than its unit. */
	private static final Map<String, List<String>> OTHER_NAMES = Map.of(
			"postgresql.*", List.of("/etc/postgresql"),
			"mariadb.*|mysqld?", List.of("/etc/mysql", "/etc/my.cnf", "/etc/my.cnf.d"),
			"redis.*", List.of("/etc/redis", "/etc/redis.conf"),
			"named|bind9", List.of("/etc/bind"),
			"slapd", List.of("/etc/ldap", "/etc/openldap"),
			"dhcpd|isc-dhcp-server", List.of("/etc/dhcp"),
			"postfix.*", List.of("/etc/postfix", "/etc/aliases", "/etc/aliases.db"),
			"smbd?", List.of("/etc/samba"),
			"nfs-.*", List.of("/etc/nfs.conf", "/etc/nfs.conf.d", "/etc/idmapd.conf", "/etc/exports",
					"/etc/exports.d"));
	private static final List<String> USUAL = List.of("/etc/%s", "/etc/%s.conf", "/etc/default/%s", "/etc/sysconfig/%s",
			"/etc/systemd/system/%s.service", "/etc/systemd/system/%s.service.d");

	private ServerSettings() {
	}

	/** Most of them do not exist. None is on the cluster's storage, or has a part of it below. */
	static List<String> paths(EffectiveCluster cluster, CibElement cib) {
		List<String> paths = new ArrayList<>();
		for (ServicePrograms.Used used : cluster.servicePrograms().all()) {
			String unit = used.program().script();
			if (unit.matches("\\w[\\w.@-]*")) {
				USUAL.forEach(form -> paths.add(form.formatted(unit)));
			}
			OTHER_NAMES.forEach((pattern, others) -> paths.addAll(unit.matches(pattern) ? others : List.of()));
		}
		for (CibMount mount : CibMount.all(cib)) {
			paths.removeIf(path -> mount.contains(path) || (mount.point() + "/").startsWith(path + "/"));
		}
		return paths.stream().distinct().sorted().toList();
	}
}
