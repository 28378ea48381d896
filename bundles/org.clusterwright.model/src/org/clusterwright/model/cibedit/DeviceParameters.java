package org.clusterwright.model.cibedit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.clusterwright.model.cib.StatedCib;
import org.clusterwright.model.config.CibView;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Gives the fence devices of a design without defaults exactly the parameters that a CIB has, in their order. */
public final class DeviceParameters {
	private DeviceParameters() {
	}

	/** A device that stands for several resources is left as it is. */
	public static void arrange(Cluster design, CibView wanted) {
		Map<String, ConfigElement> found = new HashMap<>();
		wanted.section("resources").forEach(resource -> found.put(resource.id(), resource));
		new CibView(CibTree.unstated(Stacks.effective(design))).section("resources").stream()
				.collect(Collectors.groupingBy(StatedCib::owner)).forEach((device, generated) -> {
					ConfigElement counterpart = found.get(generated.getFirst().id());
					if (device.isPresent() && generated.size() == 1 && counterpart != null) {
						arrange(device.get(), CibView.parameters(generated.getFirst()),
								CibView.parameters(counterpart));
					}
				});
	}

	private static void arrange(Block device, Map<String, Effective<String>> own, Map<String,
			Effective<String>> wanted) {
		if (texts(own).equals(texts(wanted))) {
			return;
		}
		int place = 0;
		for (Map.Entry<String, Effective<String>> pair : wanted.entrySet()) {
			Effective<String> old = own.get(pair.getKey());
			if (old != null && old.value().equals(pair.getValue().value()) && old.origin().element()
					.eContainer() == device) {
				device.getStatements().move(place++, (Statement) own.remove(pair.getKey()).origin().element());
			} else {
				Option option = DesignFactory.eINSTANCE.createOption();
				option.setKey(pair.getKey());
				option.getValues().add(Parameters.text(pair.getValue().value()));
				device.getStatements().add(place++, option);
			}
		}
		own.values().stream().map(value -> value.origin().element())
				.filter(written -> (written instanceof Setting || written instanceof Option)
						&& (written.eContainer() == device || written.eContainer() instanceof FenceCall))
				.forEach(EcoreUtil::remove);
	}

	private static List<String> texts(Map<String, Effective<String>> parameters) {
		return parameters.entrySet().stream().map(pair -> pair.getKey() + "=" + pair.getValue().value()).toList();
	}
}
