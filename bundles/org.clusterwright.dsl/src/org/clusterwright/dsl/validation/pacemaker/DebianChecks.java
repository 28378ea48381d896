package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.dsl.validation.CibRepair;
import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PackageFamily;
import org.clusterwright.model.stack.pacemaker.Trait;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.validation.Check;

/** Paths that only work on another release of Debian. */
@ForStack(family = StackFamily.PACEMAKER)
public class DebianChecks extends DslChecks {
	/** Not the data directory, which can have any name. A unit is named after its configuration. */
	private static final Pattern VERSIONED = Pattern.compile(
			"^(?:/(?:usr/lib|etc)/postgresql/(?=[0-9]+/)|(?:/var/log/postgresql/postgresql-|postgresql@)(?=[0-9]+-))([0-9]+)");

	@Check
	public void postgresqlIsInstalled(Setting setting) {
		setting.getValues().stream().findFirst().map(Settings::text).ifPresent(path -> checkVersion(path, setting, Literals.SETTING__VALUES));
	}

	/** Resources in Pacemaker's own words have such paths too. */
	@Check
	public void statedPostgresqlIsInstalled(Cluster design) {
		if (distribution(design).family() == PackageFamily.DEBIAN) {
			CibTree.view(effective(design)).root().all().filter(element -> element.tag().equals("nvpair"))
					.flatMap(pair -> Optional.ofNullable(pair.attributes().get("value")).stream())
					.filter(value -> value.origin() instanceof Origin.Set && EcoreUtil2.getContainerOfType(value.origin().element(), Setting.class) == null)
					.forEach(value -> checkVersion(value.value(), value.origin().element(), null));
			CibTree.view(effective(design)).root().all().filter(element -> element.tag().equals("primitive"))
					.forEach(unit -> checkVersion(unit.value("type").orElse(""), unit.origin().element(), null));
		}
	}

	/** These have ExecStart=/bin/true in Debian's packages. Debian 13 has a real postfix.service. */
	@Check
	public void unitRunsAServer(Cluster design) {
		Distribution debian = distribution(design);
		if (debian.family() != PackageFamily.DEBIAN) {
			return;
		}
		Map<String, String> real = Map.of("postgresql", "postgresql@" + debian.postgresql() + "-main", "openvpn",
				"openvpn@NAME", "tor", "tor@default", "postfix", debian == Distribution.DEBIAN13 ? "" : "postfix@-");
		for (CibResource resource : CibTree.graph(effective(design)).resources()) {
			String unit = resource.isPrimitive() ? resource.needs().type() : "";
			if (resource.agent().matches("(systemd|service):.*") && !real.getOrDefault(unit, "").isEmpty()) {
				reportOrigin(Code.UNIT_RUNS_NOTHING, resource.isDisabled() ? Severity.WARNING : Severity.ERROR, resource.element().origin(), unit, debian.title(), real.get(unit),
						FixArg.of("old", List.of(resource.agent())), CibRepair.stop(resource),
						FixArg.of("instead", unit.equals("openvpn") ? List.of() : List.of("systemd:" + real.get(unit))));
			}
		}
	}

	@Check
	public void fileIsRead(Raw raw) {
		Optional.ofNullable(raw.getPath()).ifPresent(path -> checkVersion(path, raw, Literals.RAW__PATH));
		if ("/etc/sysctl.conf".equals(raw.getPath()) && distribution(raw).has(Trait.IGNORES_SYSCTL_CONF)) {
			report(Code.NO_EQUIVALENT, raw, Literals.RAW__PATH, raw.getPath(), distribution(raw).title() + " does not read it at boot; use 'raw /etc/sysctl.d/90-local.conf at file' instead.");
		}
	}

	private void checkVersion(String path, EObject element, EStructuralFeature feature) {
		VERSIONED.matcher(path).results().map(match -> match.group(1)).forEach(written -> {
			Distribution debian = distribution(element);
			String installed = String.valueOf(debian.postgresql());
			if (debian.family() == PackageFamily.DEBIAN && !written.equals(installed)
					&& effective(element).packages().stream().noneMatch(p -> p.name().equals("postgresql-" + written))) {
				report(Code.POSTGRESQL_VERSION, element, feature, Arg.of("written", written), debian.title(), Arg.of("installed", installed));
			}
		});
	}

	private Distribution distribution(EObject element) {
		return Distribution.of(effective(element).stack().name());
	}
}
