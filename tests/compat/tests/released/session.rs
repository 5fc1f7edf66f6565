//! The public paths of `consistory-session` in the first release.

paths!(consistory_session: Answered AnyAnswers AnySpec Choice Codec Command Dial DialKind Direction Disk EditCommand
    FindingLine GalleryItem Lack LiveRun Opened Overrides Problem Rule RuleState Selection Session Source Story
    StoryLine Topics ViewState Work anomalies atlas because cap check_operation cited codec compare contest export
    family_of figures find folders fragment_in gallery guide happenings history is_place is_script kits learn_answers
    learn_spec learn_words learned link_of_bytes link_of_version messages metrics milliseconds_text needs_more open
    open_listed open_run open_scenario open_text open_whole open_with orders parameters parse_duration percent_text
    recorded repeats scenario spacetime stamps still summary_of trace typing verdicts words);
paths!(consistory_session::Command: Advance Edit Jump Play Seek SeekStep Step SwitchBranch);
paths!(consistory_session::DialKind: Choice Duration Latency Number Range Ratio);
paths!(consistory_session::Direction: Back Forward);
paths!(consistory_session::Disk: Kept Lost);
paths!(consistory_session::EditCommand: AlignTimers Crash Cut Delay Deliver Drop Duplicate Heal Hold Invoke Join Leave
    Mend Partition Pause Release Restart Resume Set Skew SpreadTimers Statement TimeOut);
paths!(consistory_session::Lack: Answers Spec);
paths!(consistory_session::Selection: Entry Message Process Step);
paths!(consistory_session::Source: Address Text);
paths!(consistory_session::anomalies: name step);
paths!(consistory_session::atlas: Availability Example Model TOPS entry);
paths!(consistory_session::atlas::Availability: Sticky Total Unavailable);
paths!(consistory_session::because: why_step);
paths!(consistory_session::cap: Cap Sides);
paths!(consistory_session::compare: Change Comparison Future Instant NodeDiff NodeState Operations diff);
paths!(consistory_session::contest: Act Contest ContestItem ContestRun Contestant Entry Shared check_setting contests
    dials_of find in_script is_address open open_text script_of scripts shared_settings text_of);
paths!(consistory_session::export: Wording mermaid shiviz);
paths!(consistory_session::figures: Better Figures ROWS Row Unit best own_rows);
paths!(consistory_session::figures::Better: Cheaper Less More);
paths!(consistory_session::figures::Unit: Count Time);
paths!(consistory_session::guide: Bar Measure Outcome TOPICS Topic Trial WORDS Wishes);
paths!(consistory_session::guide::Bar: AtLeast AtMost None Yes);
paths!(consistory_session::guide::Measure: Broken Bytes Explained Latency Messages Own So Unanswered);
paths!(consistory_session::happenings: Carried Happening HappeningKind);
paths!(consistory_session::happenings::HappeningKind: Local Lost Received);
paths!(consistory_session::history: ClientHistory FaultKind FaultSpan FaultTurn SeenOperation Stage Turn turns
    turns_on);
paths!(consistory_session::history::FaultKind: Crash Cut Partition Pause Slow SlowDisk);
paths!(consistory_session::history::Stage: Failed Invoked Ok Unknown);
paths!(consistory_session::metrics: COMMON Measured measure);
paths!(consistory_session::orders: MIX default_workload disk_text parse_signed patience_text set_patience set_storm
    set_workload signed_text storm_text workload_text);
paths!(consistory_session::parameters: CLIENTS_MAX dials differences set turn value_text);
paths!(consistory_session::recorded: BYTES_MAX Band OPERATIONS_MAX OwnHistory OwnReader refuse_too_large subjects);
paths!(consistory_session::repeats: gather is_loss);
paths!(consistory_session::scenario: Action Condition Expected Line Narration Own Performed Said Script Statement
    TIME_MAX edits_of_statement expect parse perform print start statement transcript);
paths!(consistory_session::scenario::Action: Adversary Align Calm Client Crash Cut Flap Heal Join Jump Leave LinkLatency
    Mend Message Mutant Next Partition Patience Pause Rearm Restart Resume Skew Slow SlowDisk Spread Storm Workload);
paths!(consistory_session::scenario::Expected: Holds Not Reached So Violated);
paths!(consistory_session::scenario::Said: Key Own);
paths!(consistory_session::scenario::Statement: Act Await Cursor Directive Expect Run Say Set);
paths!(consistory_session::scenario::parse: Action Condition Expected Line Script Setting Statement Token parse
    parse_skew);
paths!(consistory_session::spacetime: Cone Relation Spot SpotKind Spots);
paths!(consistory_session::spacetime::Relation: After Before Concurrent Same);
paths!(consistory_session::spacetime::SpotKind: Asked Client Fault Local Lost Received);
paths!(consistory_session::stamps: Stamps);
paths!(consistory_session::still: Colours Theme diagram stage);
paths!(consistory_session::still::Theme: Dark Light);
paths!(consistory_session::trace: lines);
paths!(consistory_session::typing: Change one_line);
paths!(consistory_session::verdicts: Judging ModelVerdict Open Verdicts WitnessOrder judge_clients words);
paths!(consistory_session::words: Language Table chinese english english_later fill learned sentence template);
paths!(consistory_session::words::Language: Chinese English);

use consistory_session as api;

fn atlas() {
    methods!(api::atlas::Example: seen);
}

fn cap() {
    methods!(api::cap::Cap: of id text);
    fields!(api::cap::Cap: asked answered is_linearizable);
    methods!(api::cap::Sides: of);
    fields!(api::cap::Sides: clients latencies);
}

fn compare() {
    fields!(api::compare::Instant: branch moment);
    fields!(api::compare::NodeState: id status role badge log fields);
    fields!(api::compare::Change<u8>: one other);
    fields!(api::compare::NodeDiff: id status role badge log fields);
    fields!(api::compare::Comparison: parts_at object one other);
    methods!(api::compare::Future: operations unavailable);
    fields!(api::compare::Future: end parting turns counters findings);
    methods!(api::compare::Operations: of);
    fields!(api::compare::Operations: ok failed unknown pending);
}

fn contest() {
    fields!(api::contest::ContestItem: id title summary protocols);
    methods!(api::contest::ContestRun: of_text contest entries scenario_of statements);
    fields!(api::contest::Entry: name contestant session left_out);
    methods!(api::contest::Contest: parse print said add);
    fields!(api::contest::Contest: about title contestants settings script until cursor);
    methods!(api::contest::Contestant: print);
    fields!(api::contest::Contestant: protocol settings);
    fields!(api::contest::Act: at statement);
}

fn export() {
    fields!(api::export::Wording: sentence name);
}

fn figures() {
    methods!(api::figures::Figures: of);
    fields!(api::figures::Figures: messages bytes forced_writes operations delays latency lost_writes unavailable
        violated given_up own);
    fields!(api::figures::Row: id unit better value);
}

fn guide() {
    fields!(api::guide::Outcome: name bar value shown is_met);
    methods!(api::guide::Topic: contest measure);
    fields!(api::guide::Topic: id name candidates trials);
    fields!(api::guide::Trial: name);
    methods!(api::guide::Wishes: parse text wanted unmet advice);
    fields!(api::guide::Wishes: topic needs);
}

fn happenings() {
    fields!(api::happenings::Happening: step time kind process cause lines is_notable);
    fields!(api::happenings::Carried: id from name);
}

fn history() {
    fields!(api::history::Turn: step time client process key call label delays stage);
    methods!(api::history::ClientHistory: position of);
    fields!(api::history::ClientHistory: operations history object initial faults);
    fields!(api::history::SeenOperation: client label state invoked_at ended_at step last_step place);
    fields!(api::history::FaultSpan: kind process from until);
    fields!(api::history::FaultTurn: time kind process begins);
}

fn metrics() {
    fields!(api::metrics::Measured: name values);
}

fn recorded() {
    methods!(api::recorded::OwnHistory: client client_in_words told told_verdicts);
    fields!(api::recorded::OwnHistory: seen subject notes bands breach can_be_judged is_timed);
    fields!(api::recorded::Band: what from until);
    methods!(api::recorded::OwnReader: new go_on finish);
}

fn root() {
    fields!(api::Answered: step facts);
    fields!(api::Dial: name label value at_start kind live);
    fields!(api::FindingLine: property step time nodes);
    fields!(api::Rule: id says breaks now at_start);
    methods!(api::Story: until told);
    fields!(api::Story: title summary hint lines turns is_narrated);
    fields!(api::StoryLine: time text);
    methods!(api::Topics: NONE SCENE FEED TIMELINE DIALS ALL has and);
    fields!(api::ViewState: panel speed);
    methods!(api::Problem: new at);
    fields!(api::Problem: text line column lacks);
    methods!(api::GalleryItem: text);
    fields!(api::GalleryItem: id protocol protocol_title title summary hint);
    methods!(api::LiveRun: setup timeline);
    fields!(api::Opened: session view notice unmet);
    methods!(api::Overrides: is_empty);
    fields!(api::Overrides: settings mutants until);
}

fn scenario() {
    methods!(api::scenario::Own: is text);
    fields!(api::scenario::Line: token at statement);
    fields!(api::scenario::Script: protocol lines title about);
    fields!(api::scenario::Performed: said unmet astray cursor stopped);
    methods!(api::scenario::parse::Token: unexpected problem);
    fields!(api::scenario::parse::Token: text line column);
}

fn spacetime() {
    methods!(api::spacetime::Spot: ends_message);
    fields!(api::spacetime::Spot: step time process kind cause from is_notable);
    fields!(api::spacetime::Spots: branch list);
    methods!(api::spacetime::Cone: of relation);
    fields!(api::spacetime::Cone: step process);
}

fn stamps() {
    methods!(api::stamps::Stamps: up_to relation says);
    fields!(api::stamps::Stamps: process physical lamport hybrid vector);
}

fn still() {
    methods!(api::still::Colours: read of_style_sheet);
}

fn typing() {
    methods!(api::typing::Change: between moves after commands);
}

fn verdicts() {
    fields!(api::verdicts::ModelVerdict: id name says depth holds told open witnesses conflict);
    fields!(api::verdicts::Open: word because);
    fields!(api::verdicts::WitnessOrder: client order);
    fields!(api::verdicts::Verdicts: models strongest weakest);
    methods!(api::verdicts::Judging: go_on verdicts);
}

fn words() {
    methods!(api::words::Language: tag);
}
