package org.clusterwright.dsl.validation.pacemaker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.constraints.CibResource;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Contents;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.eclipse.xtext.validation.Check;

/** Nothing but Pacemaker may start a resource, since only it knows which node has the storage and the address. */
@ForStack(family = StackFamily.PACEMAKER)
public class OtherStarterChecks extends ResultChecks {
	private static final Pattern UNIT_FILE = Pattern.compile("/etc/systemd/system/([^/]+)\\.(\\w+)(?:\\.d/(.+))?");
	private static final Pattern PULLS_IN = Pattern.compile("(?:Wants|Requires|BindsTo|Upholds|Unit|Service) *=(.*)");
	private static final Pattern STARTS = Pattern.compile("\\b(?:systemctl(?: -\\S++){0,5} "
			+ "(?:start|restart|reload-or-restart|enable)|(?:podman|docker) (?:re)?start) ([\\w.@ -]++)"
			+ "|(?:\\bservice |/etc/init\\.d/)([\\w.@-]++) (?:re)?start\\b");
	/** The files whose commands run without being asked for. */
	private static final Pattern AUTOMATIC = Pattern
			.compile("/etc/(cron|rc\\.|logrotate|monit|letsencrypt/|systemd/system/|network/if-|NetworkManager/).*");
	/** Pacemaker turns restarts off in a drop-in with this name. systemd lets a later name win. */
	private static final String PACEMAKERS_DROP_IN = "50-pacemaker.conf";

	@Check
	public void onlyPacemakerStartsResources(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Map<String, CibResource> byName = new HashMap<>();
		for (CibResource resource : graph(design).resources()) {
			if (resource.isPrimitive() && !resource.isFenceDevice()) {
				names(cluster, resource).forEach(name -> byName.putIfAbsent(name, resource));
				ContainerOptions.of(resource.needs()).ifPresent(container -> restartPolicy(resource, container));
			}
		}
		for (Raw file : Contents.all(cluster, Raw.class)) {
			if (file.getText() != null && AUTOMATIC.matcher(String.valueOf(file.getPath())).matches()) {
				startedBy(file, byName).stream().map(byName::get).filter(Objects::nonNull).findFirst()
						.ifPresent(resource -> at(Code.STARTED_OUTSIDE, new Origin.Set(file, Literals.RAW__PATH),
								file.getPath(), resource.id()));
			}
		}
	}

	/** Those of its container, or of the units that run the same server. */
	private static List<String> names(EffectiveCluster cluster, CibResource resource) {
		AgentNeeds needs = resource.needs();
		if (!resource.agent().startsWith("ocf:")) {
			return List.of(needs.type());
		} else if (ContainerOptions.of(needs).isPresent()) {
			return List.of(resource.parameter("name").orElse(resource.id()));
		}
		List<String> units = new ArrayList<>(AgentNeeds.facts(resource.agent(), "unit"));
		cluster.catalog().resourceAgents().programOf(needs.type())
				.filter(program -> program.startedBy().contains(needs.type()))
				.ifPresent(program -> units.add(program.script()));
		return units;
	}

	private void restartPolicy(CibResource resource, ContainerOptions container) {
		for (Effective<String> policy : container.option("restart")) {
			if (!policy.value().matches("no|never")) {
				// Docker follows these at boot, so a node that was fenced starts the container again by itself.
				boolean atBoot = resource.needs().type().equals("docker")
						&& policy.value().matches("always|unless-stopped");
				at(Code.STARTED_OUTSIDE, atBoot ? Severity.ERROR : Severity.WARNING, policy.origin(),
						"With --restart=" + policy.value() + ", " + resource.needs().type(), resource.id());
			}
		}
	}

	private static List<String> startedBy(Raw file, Map<String, CibResource> managed) {
		List<String> lines = file.getText().lines().map(line -> line.strip().replaceAll("\\s+", " "))
				.filter(line -> !line.startsWith("#") && !line.startsWith(";")).toList();
		List<String> lists = new ArrayList<>();
		Matcher unit = UNIT_FILE.matcher(file.getPath());
		if (unit.matches()) {
			String name = unit.group(1) + (unit.group(2).equals("service") ? "" : "." + unit.group(2));
			if (managed.containsKey(name)) {
				boolean restarts = Objects.toString(unit.group(3), "").compareTo(PACEMAKERS_DROP_IN) > 0
						&& managed.get(name).agent().startsWith("systemd:")
						&& lines.stream().anyMatch(line -> line.matches("Restart ?= ?(always|on-.*)"));
				return restarts ? List.of(name) : List.of();
			} else if (unit.group(2).matches("socket|timer|path")) {
				lists.add(unit.group(1));
			}
			lines.stream().map(PULLS_IN::matcher).filter(Matcher::matches).forEach(found -> lists.add(found.group(1)));
		}
		// A script that asks first may well act only where the resource runs.
		if (lines.stream().noneMatch(line -> line.contains("is-active") || line.contains("crm_"))) {
			lines.forEach(line -> STARTS.matcher(line).results()
					.forEach(found -> lists.add(Objects.requireNonNullElse(found.group(1), found.group(2)))));
		}
		return Stream.of(String.join(" ", lists).split(" ")).map(name -> name.replaceFirst("\\.service$", "")).toList();
	}
}
