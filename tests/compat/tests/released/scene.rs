//! The public paths of `consistory-scene` in the first release.

paths!(consistory_scene: Arg Aspect Band Board BranchLine CROWD_FROM Card Cell Check CheckState Client ClientOperation
    Crowd Curve Dots Editor Emphasis Exhibit Expectation Fate FeedLine Field Figure Flight Gauge Harm Health Holds
    Inspection KeyFigure KeyRing LogKind MarkKind Matrix MatrixRow MessageSign NodeLook NodeSign OperationState Pen
    Place Plot Rect Route Scene Shape Share Sign Status Strip Subject Table Text TimelineMark TimelineView TimerArc Tone
    Traffic Why crowd_row layout length);
paths!(consistory_scene::Arg: Number Plain Process Text Time Word);
paths!(consistory_scene::CheckState: Holds NotYet Reached Violated);
paths!(consistory_scene::Emphasis: Plain Strong Tentative);
paths!(consistory_scene::Exhibit: Editors Figures Join Offers Paste Plot Table);
paths!(consistory_scene::Expectation: Always Eventually Sometimes);
paths!(consistory_scene::Fate: Doomed Held Travelling);
paths!(consistory_scene::Harm: Damage Setback);
paths!(consistory_scene::Holds: Log Queue Set);
paths!(consistory_scene::LogKind: Entries Records);
paths!(consistory_scene::MarkKind: Client Commit Fault Finding Leader Loss Milestone Network);
paths!(consistory_scene::NodeSign: Cross Full Gap Hollow Point Small);
paths!(consistory_scene::OperationState: Failed Ok Pending Unknown);
paths!(consistory_scene::Pen: Dashed Dots Thick Thin);
paths!(consistory_scene::Place: At Ring Rows);
paths!(consistory_scene::Shape: Circle Diamond Hexagon Square Triangle);
paths!(consistory_scene::Sign: Minus None Plus);
paths!(consistory_scene::Status: Absent Crashed Paused Up);
paths!(consistory_scene::Subject: Entry Node Operation);
paths!(consistory_scene::Tone: Bad Client Epoch Good Muted Neutral Warning);
paths!(consistory_scene::layout: Point around ring rows tree);

use consistory_scene as api;

fn layout() {
    methods!(api::layout::Point: toward);
    fields!(api::layout::Point: x y);
}

fn root() {
    methods!(api::Card: log);
    fields!(api::Card: id name status role emphasis tone badge timer dots gauge strip fields pile ties health);
    methods!(api::Cell: new open);
    fields!(api::Cell: index label tone committed applied title);
    fields!(api::Client: id name is_absent target operations);
    fields!(api::ClientOperation: label invoked_at ended_at state server);
    fields!(api::Dots: have quorum total);
    fields!(api::Field: name value);
    methods!(api::Gauge: percents);
    fields!(api::Gauge: says have mark of);
    fields!(api::Health: skew_ppm jumped slow slow_disk);
    methods!(api::Holds: says);
    methods!(api::Strip: MOST);
    let _ = api::Strip::queue as fn(_, std::iter::Empty<_>) -> _;
    let _ = api::Strip::last as fn(_, std::iter::Empty<_>) -> _;
    let _ = api::Strip::set as fn(_, std::iter::Empty<_>) -> _;
    fields!(api::Strip: holds hidden cells);
    methods!(api::TimerArc: remaining);
    fields!(api::TimerArc: name armed_at fires_at);
    fields!(api::Aspect: says looks);
    methods!(api::Crowd: counts);
    fields!(api::Crowd: looks nodes);
    fields!(api::Curve: says of measured theory);
    fields!(api::NodeLook: says tone sign);
    methods!(api::Traffic: region total);
    fields!(api::Traffic: kinds flows);
    methods!(api::Editor: text);
    fields!(api::Editor: node client is_ready is_offline stretches);
    methods!(api::Plot: SIDE new line);
    fields!(api::Plot: says is_square lines rows columns);
    fields!(api::Table: says columns rows present);
    methods!(api::Figure: id shown);
    fields!(api::Figure: name value);
    methods!(api::Flight: progress);
    fields!(api::Flight: id from to cause sent_at arrives_at fate letter shape filled sign tone name);
    fields!(api::MessageSign: letter shape filled tone name says);
    methods!(api::Shape: corners);
    fields!(api::KeyFigure: circle nodes keys names);
    methods!(api::KeyRing: figure);
    fields!(api::KeyRing: nodes keys);
    methods!(api::Rect: of corner on_ring left top distance contains grown moved magnified gap);
    fields!(api::Rect: centre width height);
    methods!(api::Route: whole at control_between);
    let _ = api::Route::between as fn(_, &std::iter::Empty<_>, _, _) -> _;
    methods!(api::Text: key with);
    let _ = api::Text::plain as fn(String) -> _;
    fields!(api::Text: key args);
    methods!(api::Tone: NAMES place epoch);
    fields!(api::Band: from tone label);
    fields!(api::Board: says columns rows left_out exhibits);
    fields!(api::BranchLine: id from until current label);
    fields!(api::Check: id name explanation source expectation beyond part harm state);
    fields!(api::FeedLine: step time text notable);
    fields!(api::Inspection: title fields causes);
    methods!(api::Matrix: commit_of);
    fields!(api::Matrix: kind first columns committed_at extra rows);
    fields!(api::MatrixRow: id name cells extra);
    fields!(api::TimelineMark: step time kind label says more);
    fields!(api::TimelineView: until steps bands marks branches);
    fields!(api::Why: claim rule facts source since);
    methods!(api::Scene: is_ring places arrange card status flight);
    fields!(api::Scene: built_at cards rows points key_ring crowd traffic clients flights links flapping late cuts
        groups rules_off is_open);
}
