//! The results that the site build precomputes equal those of a live run.

use content::lessons;
use figure::{Figure, image};
use site::precomputed::Precomputed;

fn open(link: &str) -> Figure {
    lab::open::link(link).expect(link).0
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn an_untouched_page_needs_no_auxiliary_runs_and_shows_the_live_results() {
    for id in sampling::cases(["pacelc", "latency"], 1) {
        let link = &lessons::of(id).first_example().link;
        let (mut page, mut live) = (open(link), open(link));
        let precomputed = Precomputed::of(page.entry());
        let run = params::Link { panes: String::new(), ..page.link(false) };
        let name = &precomputed.index[&run.to_string()];
        let (_, bytes) = precomputed.files.iter().find(|(file, _)| file == name).expect(name);
        let (words, _) = bytes.as_chunks::<4>();
        let results: Vec<f32> = words.iter().copied().map(f32::from_le_bytes).collect();
        let items = page.work_items().expect(id);
        items.add_results(&results);
        assert_eq!(items.next_pending(1), [0; 0], "{id} still has work");

        for figure in [&mut page, &mut live] {
            image::run_to_end(figure);
            figure.seek(figure.end());
        }
        assert_eq!(page.report(), live.report(), "{id}");
        assert_eq!(page.text_alternative(), live.text_alternative(), "{id}");
    }
}
