package org.clusterwright.model.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Counts;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Facts that a design states for the hardware and again for fencing. If an edit changes one place, the rest follow. */
final class RepeatedFacts {
	private record Place(EObject owner, EAttribute feature) {
		String text() {
			return String.valueOf(owner.eGet(feature));
		}
	}

	/** @param holds whether, with a new value, the places are still about the same thing */
	private record Fact(String value, List<Place> places, Function<String, Object> parser, Predicate<String> holds) {
	}

	private final Cluster design;
	private final List<Fact> facts = new ArrayList<>();

	RepeatedFacts(Cluster design) {
		this.design = design;
		for (Node node : Statements.all(design, Node.class)) {
			Statements.all(node, Psu.class).stream().filter(supply -> supply.getPdu() != null).forEach(this::addOutlet);
			Statements.all(node, Bmc.class).forEach(bmc -> addAddress(new Place(bmc, Literals.BMC__ADDRESS)));
		}
		Statements.all(design, Pdu.class).forEach(pdu -> addAddress(new Place(pdu, Literals.PDU__ADDRESS)));
	}

	private void addOutlet(Psu supply) {
		Predicate<FenceCall> switches = call -> call.getDevice() != null && call.getDevice()
				.getPdu() == supply.getPdu();
		List<FenceCall> calls = supply.eContainer().eContents().stream().flatMap(method -> method.eContents().stream())
				.filter(FenceCall.class::isInstance).map(FenceCall.class::cast).filter(switches)
				.filter(call -> !isCopy(call)).toList();
		add(new Place(supply, Literals.PSU__OUTLET), calls.stream().flatMap(call -> call.getParameters().stream())
				.filter(setting -> Stacks.fenceWords(design).isPlug(setting.getKey())), Counts::parse,
				outlet -> calls.stream().allMatch(switches) && !isOfOtherCord(supply, outlet));
	}

	private static boolean isOfOtherCord(Psu supply, String outlet) {
		return supply.eContainer() instanceof Node node && Statements.all(node, Psu.class).stream().anyMatch(
				other -> other != supply && other.getPdu() == supply.getPdu() && outlet.equals("" + other.getOutlet()));
	}

	/** A call that was just added for another cord begins with the outlet of the first. */
	private static boolean isCopy(FenceCall call) {
		return call.eContainer().eContents().stream().takeWhile(other -> other != call)
				.anyMatch(other -> EcoreUtil.equals(other, call));
	}

	private void addAddress(Place hardware) {
		add(hardware, Statements.all(design, FenceDevice.class).stream()
				.flatMap(device -> Statements.all(device, Setting.class).stream())
				.filter(setting -> Stacks.fenceWords(design).isAddress(setting.getKey())), Address::parseAny,
				_ -> true);
	}

	private void add(Place hardware, Stream<Setting> settings, Function<String, Object> parser,
			Predicate<String> holds) {
		facts.add(new Fact(hardware.text(), Stream.concat(Stream.of(hardware), settings
				.flatMap(setting -> setting.getValues().stream()).filter(TextValue.class::isInstance)
				.map(value -> new Place(value, Literals.TEXT_VALUE__TEXT))
				.filter(place -> place.text().equals(hardware.text()))).toList(), parser, holds));
	}

	/** Call it after the edit. */
	void follow() {
		for (Fact fact : facts) {
			List<String> changed = fact.places().stream().map(Place::text).filter(text -> !text.equals(fact.value()))
					.distinct().toList();
			if (changed.size() == 1 && fact.holds().test(changed.getFirst()) && isOfOneDevice(fact)) {
				try {
					Object parsed = fact.parser().apply(changed.getFirst());
					fact.places().forEach(place -> place.owner().eSet(place.feature(),
							place.owner() instanceof TextValue ? changed.getFirst() : parsed));
				} catch (IllegalArgumentException name) {
					// A host name or an outlet's name says nothing new about the hardware.
				}
			}
		}
	}

	/** If two fence devices have one address, changing one of them is what tells them apart. */
	private static boolean isOfOneDevice(Fact fact) {
		Place hardware = fact.places().getFirst();
		return hardware.owner() instanceof Psu || fact.places().size() == 2 || !hardware.text().equals(fact.value());
	}
}
