package org.clusterwright.dsl.validation;

import java.util.Arrays;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.design.CibPart;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.StandIn;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FindingTexts;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.resource.XtextResource;
import org.eclipse.xtext.service.OperationCanceledManager;
import org.eclipse.xtext.validation.AbstractDeclarativeValidator;
import org.eclipse.xtext.validation.EValidatorRegistrar;

import com.google.inject.Inject;

/** What the rules of every theme share. A theme's class holds {@code @Check} methods and is named in {@link ClusterDslValidator}. */
public class DslChecks extends AbstractDeclarativeValidator {
	@Inject
	private OperationCanceledManager cancelling;

	@Override
	public void register(EValidatorRegistrar registrar) {
		// composed into ClusterDslValidator, which is registered
	}

	/** A rule that fails has not checked anything, so it must not pass; Xtext ignores a {@code NullPointerException}. */
	@Override
	protected void handleExceptionDuringValidation(Throwable failure) {
		if (cancelling.isOperationCanceledException(failure) || failure instanceof Error) {
			super.handleExceptionDuringValidation(failure);
		} else {
			report(Code.CHECK_FAILED, getCurrentObject(), null, failure.getClass().getSimpleName());
		}
	}

	/** The effective values of the design that an element is in: computed once for each parse, for all rules. */
	protected EffectiveCluster effective(EObject element) {
		return element.eResource() instanceof XtextResource resource ? RuleValues.of(resource).get(element)
				: Stacks.effective(EcoreUtil2.getContainerOfType(element, Cluster.class));
	}

	/** What the design that an element is in can say. */
	protected Catalog catalog(EObject element) {
		return effective(element).catalog();
	}

	/** Reports with the code's usual severity, at a feature of an element. */
	protected void report(Code code, EObject element, EStructuralFeature feature, Object... args) {
		report(code, code.severity(), element, feature, -1, args);
	}

	/** Reports as an error what is one only in this case. */
	protected void reportError(Code code, EObject element, EStructuralFeature feature, Object... args) {
		report(code, Severity.ERROR, element, feature, -1, args);
	}

	/** Reports at one value of a feature that has several. */
	protected void reportAt(Code code, EObject element, EStructuralFeature feature, int index, Object... args) {
		report(code, code.severity(), element, feature, index, args);
	}

	/** Reports at what is written of a value; at the name of the element that has it where nothing is. */
	protected void reportValue(Code code, Severity severity, Effective<?> value, EObject owner, Object... args) {
		if (value.origin() instanceof Origin.Set set) {
			report(code, severity, set.element(), set.feature(), -1, args);
		} else {
			report(code, severity, owner, DesignPackage.Literals.NAMED__NAME, -1, args);
		}
	}

	private void report(Code code, Severity severity, EObject element, EStructuralFeature written, int index, Object... args) {
		if (StandIn.is(element)) {
			// Released designs with such resources must still have files.
			boolean isMistake = severity == Severity.ERROR && code.harm().isEmpty();
			report(code, isMistake ? Severity.WARNING : severity, StandIn.source(element),
					DesignPackage.Literals.NAMED__NAME, -1, args);
			return;
		}
		// What a parameter says may also be passed through by an option, which has the same features.
		EStructuralFeature feature = written == null ? null : element.eClass().getEStructuralFeature(written.getName());
		if (repeatsForInstance(code, element, feature, index, args)) {
			return;
		}
		String[] texts = new String[args.length];
		String[] data = new String[args.length];
		for (int i = 0; i < args.length; i++) {
			texts[i] = args[i] instanceof FixArg ? "" : String.valueOf(args[i]);
			data[i] = Arg.packed(args[i]);
		}
		String message = FindingTexts.message(code, java.util.List.of(texts));
		switch (severity) {
			case ERROR -> error(message, element, feature, index, code.id(), data);
			case WARNING -> warning(message, element, feature, index, code.id(), data);
			case INFO -> info(message, element, feature, index, code.id(), data);
		}
	}

	/** The rules see each instance of a per-node service, but the mistake was made only once. */
	private boolean repeatsForInstance(Code code, EObject element, EStructuralFeature feature, int index, Object[] args) {
		Service service = EcoreUtil2.getContainerOfType(element, Service.class);
		if (service == null) {
			return element instanceof CibPart && getContext().put(Arrays.asList(code, element, feature, index, Arrays.toString(args)), true) != null;
		}
		return service.isPerNode() && getContext().put(Arrays.asList(code, element, feature, index), true) != null;
	}

	/** Reports where a value comes from: at what is written of it, else at the name of the element that it follows from. */
	protected void reportOrigin(Code code, Origin origin, Object... args) {
		reportOrigin(code, code.severity(), origin, args);
	}

	/** For a case that is more or less severe than usual. */
	protected void reportOrigin(Code code, Severity severity, Origin origin, Object... args) {
		EStructuralFeature name = origin.element() instanceof VmService ? DesignPackage.Literals.VM_SERVICE__GUEST : DesignPackage.Literals.NAMED__NAME;
		report(code, severity, origin.element(), origin instanceof Origin.Set set ? set.feature() : name, -1, args);
	}
}
