// The review step of every change that needs the WITHDRAW permission. A password login steps up here.
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { account, INVALID_KEY_CODES, UNKNOWN_OUTCOME } from "../account/account.ts";
import type { Rejection } from "../account/session.ts";
import { Dialog } from "../common/dialogs.tsx";
import { t } from "../common/i18n.ts";
import {
  AuthenticatorNeeded,
  CodeField,
  PasswordField,
  readCode,
  readPassword,
  useUser,
} from "./credentials.tsx";
import { type Fields, Form } from "./form.tsx";
import { type Outcome, OutcomeMessage } from "./layout.tsx";
import { type Change, submit } from "./requests.ts";
import { type TextKey, tw } from "./texts.ts";

interface Review {
  title: TextKey;
  success: TextKey;
  details: ComponentChildren;
  /** The change must be idempotent, because the user may confirm again after an unknown outcome. */
  change: (field: Fields) => Change;
}

/**
 * Returns a function that opens a review, and the element that shows its dialog and afterwards its outcome.
 * `onChanged` runs when the change has, or may have, happened.
 */
export function useReview(onChanged: () => void) {
  const [review, setReview] = useState<Review | null>(null);
  const [outcome, setOutcome] = useState<Outcome>(null);
  const [isSending, setSending] = useState(false);
  const send = async (sent: Review, change: Change, token: string | undefined) => {
    setSending(true);
    const rejection = await submit(change, token);
    setSending(false);
    // A rejected repeat does not settle an earlier attempt.
    setOutcome((old) => (!rejection ? sent.success : isUnknown(old) ? old : rejection));
    if (!rejection || isUnknown(rejection)) {
      onChanged();
    }
    if (!rejection) {
      setReview(null);
    }
    return rejection;
  };
  // Closing the dialog does not stop its request, so no other review starts until that request ends.
  const open = (next: Review) => {
    if (!isSending) {
      setOutcome(null);
      setReview(next);
    }
  };
  const element = review ? (
    <ReviewDialog
      review={review}
      isUncertain={isUnknown(outcome)}
      send={(change, token) => send(review, change, token)}
      onClose={() => setReview(null)}
    />
  ) : isSending ? (
    <p role="status" class="outcome warn">
      {tw("working")}
    </p>
  ) : (
    <OutcomeMessage outcome={outcome} />
  );
  return { open, element };
}

const isUnknown = (outcome: Outcome) => typeof outcome === "object" && outcome?.code === UNKNOWN_OUTCOME.code;

function ReviewDialog({
  review,
  isUncertain,
  send,
  onClose,
}: {
  review: Review;
  isUncertain: boolean;
  send: (change: Change, token: string | undefined) => Promise<Rejection | null>;
  onClose: () => void;
}) {
  const { session } = account;
  const user = useUser();
  const lacksToken = () => session !== null && !session.withdrawToken;
  const [needsStepUp, setNeedsStepUp] = useState(lacksToken);
  const [rejection, setRejection] = useState<Rejection | null>(null);
  const isOpen = useRef(true);
  useLayoutEffect(
    () => () => {
      isOpen.current = false;
    },
    [],
  );
  const confirm = async (field: Fields) => {
    setRejection(null);
    if (session && needsStepUp) {
      setRejection(await session.stepUp(readPassword(field), readCode(field)));
    }
    if (isOpen.current && !lacksToken()) {
      const refusal = await send(review.change(field), session?.withdrawToken);
      setRejection(isUnknown(refusal) ? null : refusal);
      if (refusal && INVALID_KEY_CODES.includes(refusal.code)) {
        session?.stepDown();
      }
    }
    setNeedsStepUp(lacksToken());
  };
  return (
    <Dialog title={tw(review.title)} onClose={onClose}>
      {user.value?.hasAuthenticator === false ? (
        <AuthenticatorNeeded />
      ) : (
        <Form action={isUncertain ? "tryAgain" : "confirm"} onSubmit={confirm}>
          {review.details}
          {needsStepUp && (
            <>
              <PasswordField />
              <CodeField label="code" />
            </>
          )}
          {isUncertain && (
            <p role="alert" class="warn">
              {tw("safeToRetry")}
            </p>
          )}
          <OutcomeMessage outcome={rejection} />
          {/* This button takes the focus before Confirm, so that a repeated Enter cannot skip the review. */}
          <button type="button" class="secondary" onClick={onClose}>
            {t("close")}
          </button>
        </Form>
      )}
    </Dialog>
  );
}
