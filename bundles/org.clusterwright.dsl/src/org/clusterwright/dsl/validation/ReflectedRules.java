package org.clusterwright.dsl.validation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.StackName;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.AbstractDeclarativeValidator;
import org.eclipse.xtext.validation.Check;
import org.eclipse.xtext.validation.ComposedChecks;
import org.eclipse.xtext.xbase.lib.Exceptions;

/** Finds and runs rules by their annotations. */
final class ReflectedRules implements DirectRules {

	private final Object instance;
	private final List<Method> methods = new ArrayList<>();

	ReflectedRules(Object instance) {
		this.instance = instance;
		Set<String> seen = new HashSet<>();
		for (Class<?> type = instance.getClass(); isOwn(type); type = type.getSuperclass()) {
			for (Method method : type.getDeclaredMethods()) {
				if (method.getParameterCount() == 1 && method.isAnnotationPresent(Check.class)
						&& seen.add(signature(method))) {
					method.setAccessible(true);
					methods.add(method);
				}
			}
		}
		methods.sort(Comparator.comparing(ReflectedRules::signature));
	}

	/** Adds the class and those that it is composed of, each once. */
	static void list(Class<?> rules, Set<Class<?>> seen, Listing listing) {
		if (!seen.add(rules)) {
			return;
		}
		ForStack mark = rules.getAnnotation(ForStack.class);
		listing.add(rules, mark == null ? new StackName[0] : mark.value(),
				mark == null ? new StackFamily[0] : mark.family());
		for (Class<?> type = rules; isOwn(type); type = type.getSuperclass()) {
			ComposedChecks parts = type.getAnnotation(ComposedChecks.class);
			if (parts != null) {
				List.of(parts.validators()).forEach(part -> list(part, seen, listing));
			}
		}
	}

	private static boolean isOwn(Class<?> type) {
		return type != AbstractDeclarativeValidator.class;
	}

	private static String signature(Method method) {
		return method.getName() + " " + method.getParameterTypes()[0].getName();
	}

	@Override
	public Class<?>[] judgedTypes() {
		return methods.stream().map(method -> method.getParameterTypes()[0]).toArray(Class<?>[]::new);
	}

	@Override
	public void runRule(int number, EObject element) {
		try {
			methods.get(number).invoke(instance, element);
		} catch (InvocationTargetException e) {
			throw Exceptions.sneakyThrow(e.getTargetException());
		} catch (IllegalAccessException e) {
			throw new IllegalStateException(e);
		}
	}
}
