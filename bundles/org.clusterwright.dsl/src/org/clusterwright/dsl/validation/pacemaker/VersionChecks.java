package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.config.CibSchema;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;
import org.clusterwright.model.stack.pacemaker.StatedVersions;
import org.clusterwright.model.text.CibValues;
import org.eclipse.xtext.validation.Check;

/** What a design that states its own versions cannot have. */
@ForStack(family = StackFamily.PACEMAKER)
public class VersionChecks extends ResultChecks {
	/**
	 * An element, an attribute, a name or a {@code name=value} of the CIB.
	 *
	 * @param since the oldest version that may have it: distributions backport within a generation, so where they
	 *              have, it is older than upstream's
	 */
	private record Feature(String word, String since, String instead) {
	}

	/** They mark a problem that another version would not have, so that it can say when the version is a guess. */
	static final FixArg OF_PACEMAKER = FixArg.of("version-of", List.of("pacemaker"));
	private static final FixArg OF_COROSYNC = FixArg.of("version-of", List.of("corosync"));

	private static final List<Feature> FEATURES = List.of(
			new Feature("promotable=true", "2", "write the resource inside 'master' instead of a clone"),
			new Feature("promoted-max", "2", "use master-max, or masters in a bundle"),
			new Feature("promoted-node-max", "2", "use master-node-max"),
			new Feature("podman", "2", "use docker"),
			new Feature("no-quorum-policy=demote", "2", "use stop or freeze"),
			new Feature("on-fail=demote", "2", "use restart"),
			new Feature("rsc_expression", "2", "set the values on the resources"),
			new Feature("op_expression", "2", "set the values on the operations"),
			new Feature("influence", "2", "remove it"),
			new Feature("bundle", "1.1.16", "use the docker agent"),
			new Feature("alerts", "1.1.15", "use ocf:pacemaker:ClusterMon"));

	@Check
	public void onlyTheClusterIsManaged(Cluster design) {
		if (effective(design).stack().name().hasSystem()) {
			return;
		}
		for (Effective<String> word : Settings.list(design, ManagedPart.KEY)) {
			if (Stream.of(ManagedPart.values()).anyMatch(p -> p.needsSystem() && p.word().equals(word.value()))) {
				reportOrigin(Code.CANNOT_MANAGE, word.origin(), word.value(), ClusterVersions.NO_SYSTEM);
			}
		}
	}

	@Check
	public void pacemakerHasIt(Cluster design) {
		EffectiveCluster cluster = effective(design);
		ClusterVersions versions = StatedVersions.of(cluster);
		if (!versions.pacemakerIsBefore("2.1")) {
			return;
		}
		String program = "Pacemaker " + versions.pacemaker();
		List<Feature> lacking = FEATURES.stream().filter(one -> versions.pacemakerIsBefore(one.since())).toList();
		CibTree.view(cluster).root().children("configuration").stream().flatMap(ConfigElement::all).forEach(element -> {
			lacking.stream().filter(feature -> words(element).anyMatch(feature.word()::equals)).forEach(feature -> at(
					Code.VERSION_LACKS, origin(element, element.tag().equals("nvpair") ? "value"
							: feature.word().split("=")[0]), program, feature.word(), feature.instead(), OF_PACEMAKER));
			// Statements get the old names by themselves, but a configure block is taken as it is.
			element.attributes().forEach((name, value) -> {
				if (StatedVersions.isRole(element, name) && StatedVersions.OLD_ROLES.containsKey(value.value())) {
					at(Code.VERSION_LACKS, value.origin(), program, "the role " + value.value(),
							"use " + StatedVersions.OLD_ROLES.get(value.value()), OF_PACEMAKER);
				}
			});
		});
	}

	/** Within one major version, the schema is raised as far as is needed. */
	@Check
	public void schemaHasIt(Cluster design) {
		ConfigElement cib = CibTree.view(effective(design)).root();
		Effective<String> name = cib.attributes().get(CibSchema.KEY);
		CibSchema schema = name == null ? null : CibSchema.parse(name.value()).orElse(null);
		// What an old Pacemaker lacks has its own advice.
		if (schema == null || schema.major() >= 3 || !CibStatements.isWritten(name.origin())
				|| StatedVersions.of(effective(design)).pacemakerIsBefore("2")) {
			return;
		}
		cib.children("configuration").stream().flatMap(ConfigElement::all)
				.filter(element -> schema.isBefore(CibSchema.neededBy(element)))
				.forEach(element -> at(Code.VERSION_LACKS, element.origin(), "The schema " + schema,
						"all that this " + element.tag() + " uses", "run \"cibadmin --upgrade --force\" on a node, "
								+ "and import the CIB again"));
	}

	private static Stream<String> words(ConfigElement element) {
		if (element.tag().equals("nvpair")) {
			String name = element.value("name").orElse("");
			String value = element.value("value").orElse("");
			return Stream.of(name + "=" + (CibValues.isTrue(value) ? "true" : value),
					name.startsWith("promoted-") ? name : "");
		}
		return Stream.concat(Stream.of(element.tag()), element.attributes().entrySet().stream()
				.flatMap(entry -> Stream.of(entry.getKey(), entry.getKey() + "=" + entry.getValue().value())));
	}

	@Check
	public void corosyncHasIt(Cluster design) {
		ClusterVersions versions = StatedVersions.of(effective(design));
		if (!versions.corosyncIsBefore("3")) {
			return;
		}
		String program = "corosync " + versions.corosync();
		CorosyncTree.of(effective(design)).all().forEach(section -> section.attributes().forEach((key, value) -> {
			if (key.equals("transport") && value.value().equals("knet")) {
				at(Code.VERSION_LACKS, value.origin(), program, "knet", "use udpu", OF_COROSYNC);
			} else if (key.matches("knet_.*|link_mode|linknumber|ring[2-7]_addr")) {
				at(Code.VERSION_LACKS, value.origin(), program, key,
						"in place of knet's links it has two rings, with ringnumber and rrp_mode", OF_COROSYNC);
			}
		}));
	}
}
