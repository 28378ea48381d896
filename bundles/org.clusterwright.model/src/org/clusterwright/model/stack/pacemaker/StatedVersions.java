package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.config.CibSchema;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;

/** The versions of Pacemaker and corosync that a design is for, and what is generated differently for old ones. */
public final class StatedVersions {
	/** What a release reads at most: from its xml folder, and CRM_FEATURE_SET in crm.h. */
	private record Schema(String before, String name, String featureSet) {
	}

	/** What Pacemaker called the roles before 2.1. */
	public static final Map<String, String> OLD_ROLES = Map.of("Promoted", "Master", "Unpromoted", "Slave");

	private static final String COROSYNC = "3.1";
	private static final ValueType VERSION = new ValueType.Form(ClusterVersions.FORM, "a version, such as 2.0.5");

	static final List<SettingSpec> SETTINGS = List.of(
			SettingSpec.of(ClusterVersions.PACEMAKER_KEY, VERSION, "The version of Pacemaker on the nodes",
					"cibadmin --version").orElse("2.1"),
			SettingSpec.of(ClusterVersions.COROSYNC_KEY, VERSION, "The version of corosync on the nodes", "corosync -v")
					.orElse(COROSYNC));

	private static final List<Schema> SCHEMAS = List.of(new Schema("1.1.13", "1.2", "3.0.5"),
			new Schema("1.1.15", "2.3", "3.0.10"), new Schema("1.1.17", "2.5", "3.0.10"),
			new Schema("1.1.18", "2.9", "3.0.13"), new Schema("2", "2.10", "3.0.14"),
			new Schema("2.0.1", "3.1", "3.1.0"), new Schema("2.0.5", "3.2", "3.1.0"), new Schema("2.1", "3.5", "3.6.1"),
			new Schema("2.1.2", "3.7", "3.10.0"));
	private static final Pattern NEW_ROLE = Pattern
			.compile("(?<=role=\"|\"target-role\" value=\")(?:Promoted|Unpromoted)(?=\")");

	private StatedVersions() {
	}

	/** Those of its distribution, if that is known. */
	public static ClusterVersions of(EffectiveCluster cluster) {
		Distribution distribution = Distribution.of(cluster.stack().name());
		if (distribution.stack().hasSystem()) {
			return new ClusterVersions(distribution.pacemakerVersion(), COROSYNC);
		}
		return new ClusterVersions(stated(cluster, ClusterVersions.PACEMAKER_KEY, distribution.pacemakerVersion()),
				stated(cluster, ClusterVersions.COROSYNC_KEY, COROSYNC));
	}

	private static String stated(EffectiveCluster cluster, String key, String otherwise) {
		return Settings.text(cluster.design(), key).map(Effective::value).filter(VERSION::accepts).orElse(otherwise);
	}

	/** From totemconfig.c. The default transport of corosync 2 is multicast, but only udpu uses the node list. */
	static Optional<String> totemDefault(EffectiveCluster cluster, String key) {
		return switch (key) {
			case "token" -> Optional.of("1000ms").filter(_ -> of(cluster).corosyncIsBefore("3.1"));
			case "transport" -> Optional.of("udpu").filter(_ -> of(cluster).corosyncIsBefore("3"));
			case "crypto-hash" -> Optional.of("sha1").filter(_ -> of(cluster).corosyncIsBefore("3"));
			default -> Optional.empty();
		};
	}

	/** Gives a CIB the schema of the design's Pacemaker, and before 2.1 the names that the roles had then. */
	static void adapt(EffectiveCluster cluster, ConfigElement cib) {
		ClusterVersions versions = of(cluster);
		Optional<CibSchema> stated = cib.value(CibSchema.KEY).flatMap(CibSchema::parse);
		schema(versions).ifPresent(schema -> {
			CibSchema newest = CibSchema.parse("pacemaker-" + schema.name()).orElseThrow();
			if (stated.filter(own -> own.isBefore(newest)).isEmpty()) {
				cib.set(CibSchema.KEY, newest.toString());
			}
			cib.set("crm_feature_set", schema.featureSet());
		});
		if (versions.pacemakerIsBefore("2.1")) {
			cib.all().forEach(element -> element.attributes().replaceAll((name, value) -> isRole(element, name)
					? value.map(role -> OLD_ROLES.getOrDefault(role, role)) : value));
		}
	}

	/** The same for XML that Clusterwright has printed. Its lines stay where they are. */
	public static String adapt(ClusterVersions versions, String xml) {
		String adapted = schema(versions).map(schema -> xml
				.replaceFirst("(?<= validate-with=\")[^\"]*", "pacemaker-" + schema.name())
				.replaceFirst("(?<= crm_feature_set=\")[^\"]*", schema.featureSet())).orElse(xml);
		return versions.pacemakerIsBefore("2.1") ? NEW_ROLE.matcher(adapted).replaceAll(m -> OLD_ROLES.get(m.group()))
				: adapted;
	}

	private static Optional<Schema> schema(ClusterVersions versions) {
		return SCHEMAS.stream().filter(schema -> versions.pacemakerIsBefore(schema.before())).findFirst();
	}

	/** Whether an attribute of an element of the CIB holds a role. */
	public static boolean isRole(ConfigElement element, String attribute) {
		return attribute.endsWith("role")
				|| attribute.equals("value") && element.value("name").filter("target-role"::equals).isPresent();
	}
}
