package org.clusterwright.dsl.validation;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Heuristic;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Address;
import org.eclipse.xtext.validation.Check;

/** Heuristics of the quorum disk: whether a node still reaches the world. When they fail everywhere, every node reboots. */
public class HeuristicChecks extends DslChecks {
	/** A ping with neither a count (-c) nor a deadline (-w), which may stand behind other letters: -qc1. */
	private static final Pattern ENDLESS = Pattern.compile("^\\s*(\\S*/)?(ping6?|arping)\\s(?!(.*\\s)?-[A-Za-z]*[cw])");

	/** Other nodes are not the world, services come and go, and a node always reaches itself. */
	@Check
	public void heuristicAsksTheWorld(Heuristic heuristic) {
		EffectiveCluster effective = effective(heuristic);
		for (String word : heuristic.getProgram() == null ? new String[0] : heuristic.getProgram().split("[^A-Za-z0-9_.-]+")) {
			Optional<AddressOwners.Owner> owner = effective.addressOwners().of(word);
			Optional<Address> address = AddressOwners.address(word).or(() -> owner.map(AddressOwners.Owner::address));
			Optional<String> service = address.flatMap(a -> serviceWith(effective, a));
			if (service.isPresent()) {
				report(Code.HEURISTIC_ASKS_SERVICE, heuristic, Literals.HEURISTIC__PROGRAM, word, service.get());
			} else if (owner.filter(o -> o.kind() == AddressOwners.Kind.NODE).isPresent()) {
				report(Code.HEURISTIC_ASKS_NODE, heuristic, Literals.HEURISTIC__PROGRAM, word, owner.get().name());
			} else if (word.equals("localhost") || word.matches("127(\\.[0-9]+){3}")) {
				report(Code.HEURISTIC_ASKS_NODE, heuristic, Literals.HEURISTIC__PROGRAM, word, "localhost");
			} else if (AddressOwners.address(word).filter(a -> !effective.networks().all().isEmpty() && !effective.networks().isReached(a)).isPresent()) {
				report(Code.HEURISTIC_UNREACHED, heuristic, Literals.HEURISTIC__PROGRAM, word);
			}
		}
	}

	/** qdiskd waits for the program's exit status. */
	@Check
	public void heuristicEnds(Heuristic heuristic) {
		for (String command : heuristic.getProgram() == null ? new String[0] : heuristic.getProgram().split("[;&|\\n]+")) {
			if (ENDLESS.matcher(command).find()) {
				report(Code.HEURISTIC_ENDLESS, heuristic, Literals.HEURISTIC__PROGRAM, command.strip());
			}
		}
	}

	/** The service that carries an address. */
	private static Optional<String> serviceWith(EffectiveCluster cluster, Address address) {
		Map<EffectiveResource, Address> floating = cluster.services().floatingAddresses();
		Optional<EffectiveResource> ip = floating.keySet().stream().filter(r -> floating.get(r).equals(address)).findFirst();
		return ip.map(r -> cluster.services().all().stream().filter(s -> s.all().stream().anyMatch(x -> x.text().equals(r.text()))).map(EffectiveService::name).map(Effective::value).findFirst()
				.orElse(r.text()));
	}
}
