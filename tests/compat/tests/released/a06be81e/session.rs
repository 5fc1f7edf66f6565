//! The public items of `consistory-session`.

paths!(consistory_session: AddProtocolError ErrorKind ErrorMessage TOUR add_protocol added_protocols is_introduction
    protocol_ids register_queries what_if);
paths!(consistory_session::metrics: measure_after);
paths!(consistory_session::still: Animation chart embed_font schematic);
