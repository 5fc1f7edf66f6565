//! The public items of `consistory-pages`.

paths!(consistory_pages: essays site);
