package org.clusterwright.dsl.validation;

import com.google.inject.Injector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.StackName;
import org.eclipse.emf.common.util.DiagnosticChain;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.AbstractDeclarativeValidator;
import org.eclipse.xtext.validation.AbstractDeclarativeValidator.State;
import org.eclipse.xtext.validation.AbstractDeclarativeValidator.StateAccess;
import org.eclipse.xtext.validation.CheckMode;
import org.eclipse.xtext.validation.CheckType;

/**
 * Runs a validator's rules on a whole design. Xtext would set up every class of rules, whatever stack it is for, and
 * set and remove a thread's state around each call, which takes longer than most rules. For several threads.
 */
final class RuleRunner {

	private final ClusterDslValidator validator;
	private final Injector injector;
	private final Map<Class<?>, Set<StackName>> stacksByClass = new LinkedHashMap<>();
	private final Map<Class<?>, Theme> themes = new ConcurrentHashMap<>();
	private final Map<StackName, StackThemes> byStack = new ConcurrentHashMap<>();

	RuleRunner(ClusterDslValidator validator, Injector injector) {
		this.validator = validator;
		this.injector = injector;
		ReflectedRules.list(validator.getClass(), new HashSet<>(), this::add);
	}

	private void add(Class<?> rules, StackName[] stacks, StackFamily[] families) {
		Set<StackName> judged = stacks(stacks, families);
		stacksByClass.put(rules, judged.isEmpty() ? EnumSet.allOf(StackName.class) : judged);
	}

	static Set<StackName> stacks(StackName[] stacks, StackFamily[] families) {
		Set<StackName> all = EnumSet.noneOf(StackName.class);
		Collections.addAll(all, stacks);
		for (StackFamily family : families) {
			all.addAll(family.stacks());
		}
		return all;
	}

	/** Sets up the rules that every stack has. */
	void prepare() {
		stacksByClass.forEach((rules, stacks) -> {
			if (stacks.size() == StackName.values().length) {
				theme(rules);
			}
		});
	}

	private Theme theme(Class<?> rules) {
		return themes.computeIfAbsent(rules, type -> new Theme(
				type == validator.getClass() ? validator : (AbstractDeclarativeValidator) injector.getInstance(type)));
	}

	/** @param beforeElement is called before the rules of each element, and may throw to cancel */
	void run(StackName stack, List<EObject> elements, DiagnosticChain found, Map<Object, Object> context,
			Runnable beforeElement) {
		StackThemes ofStack = byStack.computeIfAbsent(stack, StackThemes::new);
		State[] states = new State[ofStack.all.size()];
		CheckMode mode = CheckMode.getCheckMode(context);
		for (int i = 0; i < states.length; i++) {
			states[i] = ofStack.all.get(i).states.getState();
			states[i].chain = found;
			states[i].context = context;
			states[i].checkMode = mode;
			states[i].currentCheckType = CheckType.FAST;
		}
		try {
			for (EObject element : mode.shouldCheck(CheckType.FAST) ? elements : List.<EObject>of()) {
				beforeElement.run();
				for (Rule rule : ofStack.rulesFor(element.getClass())) {
					states[rule.place].currentObject = element;
					rule.theme.run(rule.number, element);
				}
			}
		} finally {
			// Or the thread would keep the design in memory.
			for (State state : states) {
				state.chain = null;
				state.context = null;
				state.currentObject = null;
			}
		}
	}

	/** @param place of the theme among those of the stack */
	private record Rule(Theme theme, int place, int number) {
	}

	private final class StackThemes {

		private final List<Theme> all = new ArrayList<>();
		private final Map<Class<?>, Rule[]> byType = new ConcurrentHashMap<>();

		StackThemes(StackName stack) {
			stacksByClass.forEach((rules, stacks) -> {
				if (stacks.contains(stack)) {
					all.add(theme(rules));
				}
			});
		}

		Rule[] rulesFor(Class<?> type) {
			Rule[] known = byType.get(type);
			return known != null ? known : byType.computeIfAbsent(type, this::collect);
		}

		private Rule[] collect(Class<?> type) {
			List<Rule> rules = new ArrayList<>();
			for (int place = 0; place < all.size(); place++) {
				Theme theme = all.get(place);
				for (int number = 0; number < theme.judged.length; number++) {
					if (theme.judged[number].isAssignableFrom(type)) {
						rules.add(new Rule(theme, place, number));
					}
				}
			}
			return rules.toArray(new Rule[0]);
		}
	}

	/** One class of rules. */
	private static final class Theme {

		private final AbstractDeclarativeValidator instance;
		private final StateAccess states;
		private final DirectRules calls;
		private final Class<?>[] judged;

		Theme(AbstractDeclarativeValidator instance) {
			this.instance = instance;
			states = instance.setMessageAcceptor(instance.getMessageAcceptor());
			calls = new ReflectedRules(instance);
			judged = calls.judgedTypes();
		}

		void run(int number, EObject element) {
			try {
				calls.runRule(number, element);
			} catch (RuntimeException e) {
				if (!(instance instanceof DslChecks checks)) {
					throw e;
				}
				checks.handleExceptionDuringValidation(e);
			}
		}
	}
}
