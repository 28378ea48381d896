package org.clusterwright.dsl.ide.hovers;

import java.util.Optional;
import org.clusterwright.model.catalog.FenceAgent;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.SecretValue;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Settings;

/** Parameters, with the man page's fact about them. */
final class ParameterHover {
	private ParameterHover() {
	}

	static String setting(Setting design, EffectiveCluster cluster, HoverCardBuilder facts) {
		FenceDevice device = switch (design.eContainer()) {
			case FenceDevice d -> d;
			case FenceCall c -> c.getDevice();
			case null, default -> null;
		};
		if (device != null && device.getAgent() != null && design.getKey() != null) {
			return fence(design, cluster, device.getAgent(), facts);
		}
		Optional<SettingSpec> spec = design.getKey() != null && design.eContainer() instanceof Block block ? cluster.catalog().spec(block, design.getKey()) : Optional.empty();
		values(design, facts);
		if (spec.isEmpty()) {
			return "Unknown parameter";
		}
		SettingSpec s = spec.get();
		facts.add("Takes", s.type().describe() + (s.list() ? "; separate multiple values with commas" : ""));
		facts.add("Default", s.defaultText().orElse("")).add("Source", s.source());
		return s.doc();
	}

	private static String fence(Setting design, EffectiveCluster cluster, String name, HoverCardBuilder facts) {
		Optional<FenceAgent> agent = cluster.catalog().fenceAgents().of(name);
		values(design, facts);
		Optional<FenceAgent.Parameter> parameter = agent.map(a -> a.parameters().get(design.getKey()));
		parameter.ifPresent(p -> {
			facts.add("Takes", p.name().equals("action") ? "one of " + String.join(", ", agent.orElseThrow().actions()) : p.type().describe());
			facts.add("Default", p.defaultText().orElse("")).add("On " + cluster.stack().programs().system(), p.supported() ? "" : p.was().map(w -> "called " + w).orElse("unknown"));
			facts.add("Source", name + " -o metadata");
		});
		return parameter.isPresent() ? "A parameter of the fence agent " + name : "Not a parameter of the fence agent " + name;
	}

	private static void values(Setting design, HoverCardBuilder facts) {
		for (var value : design.getValues()) {
			if (value instanceof SecretValue secret) {
				facts.add("Value", "the secret " + secret.getSecret(), "kept outside the design; " + Secrets.placeholder(secret.getSecret()) + " until a file is written");
			} else {
				facts.add("Value", Settings.text(value));
			}
		}
	}

	static String section(Section design, EffectiveCluster cluster, HoverCardBuilder facts) {
		for (SettingSpec spec : cluster.catalog().specs(design)) {
			Optional<Setting> written = Settings.find(design, spec.key());
			if (written.isPresent()) {
				written.get().getValues().stream().findFirst().ifPresent(v -> facts.add(spec.key(), Settings.text(v)));
			} else {
				spec.defaultText().ifPresent(d -> facts.add(spec.key(), d, "default: " + spec.source()));
			}
		}
		return "A group of parameters";
	}
}
