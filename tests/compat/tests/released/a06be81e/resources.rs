//! The public items of `consistory-resources`.

paths!(consistory_resources: AddProtocolError ErrorKind ErrorMessage add_protocol added_protocols);
paths!(consistory_resources::gallery: TOUR caption english_template is_introduction opens_as_ring);
paths!(consistory_resources::registry: protocol_ids);
paths!(consistory_resources::words: rule_key shared_keys);

use consistory_resources as api;

fn root() {
    variants!(api::AddProtocolError: DuplicateId(0) InvalidId(0) Unsupported(0));
    variants!(api::ErrorKind: NotLoaded NotFound DamagedLink OtherVersion TooLarge InvalidStatement UnknownParameter
        InvalidParameter UnknownMutant InvalidSetup InvalidExperiment RejectedEdit NeedsSingleRun NoDestination
        AwaitTimedOut PropertyViolated PropertyNotViolated PropertyNotReached UnmetCondition Other);
    variants!(api::ErrorMessage: NotLoaded CodecNotLoaded UnknownAddress UnknownProtocol UnknownScenario DamagedLink
        NewerLink UnknownInLink ReplayDiffers ActionsSkipped LinkTooLong TooLargeForLink ScenarioTooLong
        ComparisonTooLong TextTooLong TooManyEvents TooManyClocks TooManySlides TooLargeForPicture GridTooLarge
        TooManyValues TooManyRuns ResultsTooLarge MissingWord SurplusWord UnexpectedWord NoProtocol TimeInPast
        AfterFirstEvent InvalidDirective InvalidCommand InvalidReseed InvalidOperation UnterminatedText EmptyText
        ControlCharacter InvalidEscape DuplicateTitle NoParticipants ParticipantCount LinkCount TiesInComparison
        InvalidObservation InvalidCount UnknownMetric UnknownRequestError NoRequestErrors UnknownParameter
        UnknownSharedParameter MalformedValue ValueOutOfRange FixedParameter UnknownMutant ProcessCount NoInitialNode
        SetupOutOfRange ListTooLong ListLengthDiffers MalformedAxis RepeatedInAxes SeedAsAxis MalformedNumber
        MalformedDuration MalformedSeeds UnknownChoice IncompleteSweep ImpossiblePoint NoGoal GoalAlreadyMet NoViolation
        NoSuchProcess NotANode NotAClient NodeDown NodeUp NotAMember AlreadyAMember FixedMembership NotPaused NoTimer
        NotInFlight WrongHold NotAlterable EditOutOfRange NoSuchParameter TooManyWaiting NoSuchOperation Halted
        IsComparison MessageInComparison NothingAhead NoWalkthrough AwaitTimedOut PropertyViolated PropertyNotViolated
        PropertyNotReached ConditionFalse ConditionTrue ObservationDiffers NoCaptionValue);
    methods!(api::ErrorMessage: key);
    methods!(api::ErrorMessage: of text);
    methods!(api::ErrorMessage: error);
    all_fields!(api::SessionError: text line column lacks);
    methods!(api::SessionError: suggesting kind subject);
}
