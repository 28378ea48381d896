package org.clusterwright.formats.ifcfg;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Bonding;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Turns BONDING_OPTS into the parameters of a bond. */
final class BondImport {
	private static final Pattern OPTION = Pattern.compile("([a-z][a-z0-9_]*+)=([A-Za-z0-9_.,:+-]++)");
	private static final Set<String> DEFAULTS = Set.of("use_carrier=1", "updelay=0", "downdelay=0");
	private static final Set<String> NOT_OF_THE_DRIVER = Set.of("leave-out", "file-suffix", "as-written", "primary-link");

	private final Bond bond;
	private final Bonds block;
	private final Node node;

	BondImport(Bond bond, Node node) {
		this.bond = bond;
		this.block = (Bonds) bond.eContainer();
		this.node = node;
	}

	/** Uses the short form of the examples if that generates the same text, and {@code as-written} otherwise. */
	void read(String text) {
		List<Matcher> options = Stream.of(text.split(" ")).map(OPTION::matcher).filter(Matcher::matches).toList();
		options.stream().filter(o -> !DEFAULTS.contains(o.group()))
				.forEach(o -> add(o.group(1), o.group().matches("mode=[0-6]") ? Bonding.MODES.get(Integer.parseInt(o.group(2))) : o.group(2)));
		if (!generated().equals(text)) {
			block.getStatements().clear();
			options.forEach(o -> add(o.group(1), o.group(2)));
			Parameters.set(block, "as-written", "yes");
		}
	}

	private String generated() {
		EffectiveCluster cluster = Stacks.effective((Cluster) block.eContainer());
		return cluster.bonding().options(cluster.bonding().of(bond).orElseThrow(), cluster.node(node).orElseThrow()).stream()
				.map(o -> o.name() + "=" + o.value().value()).collect(Collectors.joining(" "));
	}

	private void add(String name, String value) {
		Optional<Setting> setting = name.equals("primary") ? primary(value) : parameter(name.replace('_', '-'), value);
		setting.ifPresent(s -> Parameters.unset(block, s.getKey()));
		block.getStatements().add(setting.isPresent() ? setting.get() : option(name, value));
	}

	private Optional<Setting> primary(String nic) {
		return NetworkStatements.findNic(node, nic).filter(n -> n.getBond() == bond)
				.map(n -> Parameters.setting("primary-link", List.of(Parameters.text(String.valueOf(n.getLink())))));
	}

	private Optional<Setting> parameter(String key, String value) {
		return Stacks.catalog(block).spec(block, key).filter(s -> !NOT_OF_THE_DRIVER.contains(key)).flatMap(spec -> {
			String single = spec.type() instanceof ValueType.Flag ? Map.of("0", "no", "1", "yes").getOrDefault(value, "") : spec.type().designText(value);
			List<String> texts = spec.list() ? List.of(value.split(",", -1)) : List.of(single);
			return Optional.of(Parameters.setting(key, texts.stream().map(Parameters::text).toList())).filter(s -> texts.stream().allMatch(spec.type()::accepts));
		});
	}

	private static Option option(String name, String value) {
		Option option = DesignFactory.eINSTANCE.createOption();
		option.setKey(name);
		option.getValues().add(Parameters.text(value));
		return option;
	}

	/** Merges bonds with the same parameters into one statement. */
	static void merge(DesignDraft draft) {
		List<Bonds> kept = new ArrayList<>();
		for (Bonds bonds : Statements.all(draft.design(), Bonds.class)) {
			kept.stream().filter(k -> EcoreUtil.equals(k.getStatements(), bonds.getStatements()) && draft.comments(k).equals(draft.comments(bonds))).findFirst()
					.ifPresentOrElse(same -> {
						same.getBonds().addAll(List.copyOf(bonds.getBonds()));
						EcoreUtil.remove(bonds);
					}, () -> kept.add(bonds));
		}
	}
}
