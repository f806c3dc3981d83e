#include "storage/backup/offsite/offsite_source.hpp"

#include "messages/basics/try.hpp"
#include "messages/system/time.hpp"
#include "storage/backup/log/log_folder.hpp"
#include "storage/backup/log/segment_reader.hpp"
#include "storage/backup/offsite/age/primitives.hpp"
#include "storage/backup/offsite/format/base_transfer.hpp"
#include "storage/backup/offsite/format/file_downloads.hpp"
#include "storage/backup/offsite/format/log_parts.hpp"
#include "storage/backup/offsite/format/settings.hpp"
#include "storage/backup/offsite/format/span_facts.hpp"
#include "storage/backup/offsite/stores/local_files.hpp"
#include "storage/backup/restore/sources/found_spans.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <utility>

namespace jindou::storage::offsite {

namespace {

/// A file can arrive after the message that names it.
constexpr std::uint64_t late_file_ms = 3'600'000;

/// The node replaces the parts of a segment once an hour.
constexpr int listings_per_segment_max = 3;

constexpr std::size_t download_threads = 8;

struct source_archives {
  archive objects;
  std::vector<archive> files;
  /// The data directories that have written the copy.
  std::vector<std::string> data_uuids = {};
  /// See `backup_source::damage`.
  std::vector<std::string> damage = {};
};

std::vector<std::string> own_first(std::vector<std::string> all,
                                   const std::string& own) {
  std::erase(all, own);
  all.insert(all.begin(), own);
  return all;
}

/// Downloads one base and its log into the layout of `backup.dir`.
class span_download {
public:
  span_download(source_archives& from, const offsite_span& span,
                std::uint64_t until_ms, const std::string& dir,
                const progress_fun& progress)
      : from_(from.objects),
        damage_(from.damage),
        span_(span),
        until_ms_(until_ms),
        dirs_{dir + "/base", dir + "/log"},
        history_{dirs_.log_dir, id_text(span.bases.front().head().history)},
        files_{from.files, own_first(from.data_uuids, span.data_uuid())},
        progress_(progress) {
    // nop
  }

  const fetched_history& dirs() const {
    return dirs_;
  }

  result<void> fetch_base(const stored_base& x) {
    std::error_code ignored;
    std::filesystem::remove_all(dirs_.base_dir, ignored);
    for (const auto* piece : x.pieces)
      total_ += piece->bytes;
    for (const auto& segment : span_.segments)
      total_ += segment.first().segment < x.head().segment ? 0 : segment.bytes;
    auto piece = x.pieces.begin();
    const auto store
      = [&](base_file file, std::string_view content) -> result<void> {
      TRY(append_to_file(path_of(file, dirs_.base_dir), content));
      return advance((*piece++)->bytes);
    };
    TRY(manifest, base_download{}.run(from_, x, store));
    total_ += manifest.files.bytes;
    TRY(each_listed_file(
      dirs_.base_dir, manifest.files, [this](const listed_file& y) {
        return fetch_file(y, copy_files_path(dirs_.base_dir));
      }));
    return append_to_file(copy_manifest_path(dirs_.base_dir), render(manifest));
  }

  /// The log after `until_ms` only tells the operator of later erasures.
  result<void> fetch_log(std::uint64_t first) {
    auto done = make_folder(history_.path());
    for (const auto& x : span_.segments) {
      if (!done || x.first().segment < first)
        continue;
      done = fetch_segment(x);
      if (done || (is_loss(done.error()) && reached_ms_ > until_ms_))
        TRY(fetch_files_of(x.first().segment));
    }
    TRY(files_.finish());
    if (done || !is_loss(done.error()))
      return done;
    const auto text
      = text_of(done.error()) + ". The log can be read up to "
        + utc_text(static_cast<std::int64_t>(reached_ms_ / 1'000), "%F %T UTC");
    if (reached_ms_ <= until_ms_)
      return failure(fault::corrupt, text);
    damage_.push_back(text + ", so later erasures and bans are not listed");
    return {};
  }

private:
  result<void> advance(std::uint64_t bytes) {
    done_ += bytes;
    total_ = std::max(total_, done_);
    return !progress_ || progress_(done_, total_) ? result<void>{}
                                                  : cancelled_work();
  }

  result<void> fetch_file(const listed_file& x, const std::string& folder) {
    TRY(files_.add(x, folder));
    return advance(x.sum.bytes);
  }

  result<void> fetch_segment(const span_segment& x) {
    auto done = write_segment(x.parts, x);
    for (auto i = 1; i < listings_per_segment_max && !done
                     && done.error().what == fault::not_found;
         ++i) {
      TRY(all, from_.history());
      const auto again = segment_in(all, x);
      if (!again)
        break;
      done = write_segment(again->parts, x);
    }
    return done;
  }

  result<void> write_segment(const object_refs& parts, const span_segment& x) {
    const auto path = history_.segment_path(x.first().segment);
    std::error_code ignored;
    std::filesystem::remove(path, ignored);
    running_hash hash;
    auto part = parts.begin();
    auto done = each_piece_of_log(
      from_, parts, x.bytes, [&](const opened_object& got) -> result<void> {
        const auto wanted = part == parts.begin() ? previous_ : hash.hex();
        if (!wanted.empty() && got.previous != wanted)
          return failure(fault::corrupt,
                         "the object " + (*part)->name
                           + " does not continue the one before it");
        hash.add(got.content);
        TRY(append_to_file(path, got.content));
        reached_ms_ = (*part++)->as<log_part>()->until_ms;
        return advance(got.content.size());
      });
    if (done)
      previous_ = hash.hex();
    return done;
  }

  result<void> fetch_files_of(std::uint64_t segment) {
    auto in = backup_log::segment_reader::open(history_.segment_path(segment));
    if (!in)
      return is_loss(in.error()) ? result<void>{} : in.error();
    for (;;) {
      TRY(batch, in->next());
      if (!batch)
        return {};
      if (const auto time = batch->time_ms;
          time > until_ms_ && time - until_ms_ > late_file_ms)
        return {};
      TRY(fetch_files(batch->files, segment));
    }
  }

  result<void> fetch_files(const std::vector<backup_log::saved_file>& all,
                           std::uint64_t segment) {
    result<void> res;
    for (auto x = all.begin(); res && x != all.end(); ++x)
      res = fetch_file({x->key, {x->bytes, x->crc}},
                       history_.files_folder(segment));
    return res;
  }

  archive& from_;
  std::vector<std::string>& damage_;
  const offsite_span& span_;
  std::uint64_t until_ms_;
  fetched_history dirs_;
  backup_log::history_folder history_;
  file_downloads files_;
  const progress_fun& progress_;
  /// Units: bytes.
  std::uint64_t done_ = 0, total_ = 0;
  /// The hash of the last whole segment, or "".
  std::string previous_;
  std::uint64_t reached_ms_ = 0;
};

class offsite_source final : public backup_source {
public:
  explicit offsite_source(source_archives from) : from_(std::move(from)) {
    // nop
  }

  result<std::vector<restorable_span>> spans() override {
    TRY(listed, from_.objects.history());
    objects_ = std::move(listed);
    spans_ = spans_in(objects_);
    facts_.forget_all_but(objects_);
    from_.damage.clear();
    from_.data_uuids.clear();
    for (const auto& x : objects_)
      if (from_.data_uuids.empty()
          || from_.data_uuids.back() != x.run.data_uuid)
        from_.data_uuids.push_back(x.run.data_uuid);
    result<void> done;
    auto res = restorable_spans(spans_, [&](auto& x, auto& to) {
      const auto read = done ? facts_.add(from_.objects, x, to) : done;
      if (!read && is_loss(read.error()))
        from_.damage.push_back(text_of(read.error()));
      else
        done = read;
    });
    TRY(done);
    return res;
  }

  result<std::vector<restorable_span>> remains() override {
    return facts_.remains(from_.objects, objects_, spans_);
  }

  result<fetched_history> fetch(const restorable_span& wanted,
                                std::uint64_t until_ms,
                                const std::string& work_dir,
                                const progress_fun& progress) override {
    const auto span
      = std::ranges::find(spans_, wanted.history, &offsite_span::name);
    if (span == spans_.end())
      return failure(fault::not_found, "no history has that name");
    span_download download{from_, *span, until_ms, work_dir, progress};
    TRY(base, fetch_newest_base(download, *span, until_ms));
    TRY(download.fetch_log(base));
    return with_settings(download.dirs(), *span, work_dir);
  }

  std::vector<std::string> damage() const override {
    return from_.damage;
  }

private:
  /// An earlier base and a longer log give the same state. Returns the first
  /// segment after the base.
  result<std::uint64_t> fetch_newest_base(span_download& download,
                                          const offsite_span& span,
                                          std::uint64_t until_ms) {
    std::optional<error> last;
    auto bases = span.bases;
    std::ranges::reverse(bases);
    for (const auto& x : bases) {
      if (x.head().made_ms > until_ms)
        continue;
      if (last)
        from_.damage.push_back(text_of(*last));
      const auto done = download.fetch_base(x);
      if (done)
        return x.head().segment;
      if (!is_loss(done.error()))
        return done.error();
      last = done.error();
    }
    return last.value_or(failure(fault::not_found, "no base is that old"));
  }

  result<fetched_history> with_settings(fetched_history res,
                                        const offsite_span& span,
                                        const std::string& work_dir) {
    const auto* object = settings_of(span, objects_);
    const auto got = object != nullptr
                       ? from_.objects.get(object->name)
                       : failure(fault::not_found, "the copy has no secrets");
    if (!got && !is_loss(got.error()))
      return got.error();
    if (!got) {
      from_.damage.push_back(text_of(got.error())
                             + ". The node makes new secrets");
      return res;
    }
    res.secrets_dir = work_dir + "/secrets";
    const auto configuration = work_dir + "/configuration";
    TRY(unpack_settings(got->content, res.secrets_dir, configuration));
    if (std::error_code code; std::filesystem::exists(configuration, code))
      res.configuration_dir = configuration;
    return res;
  }

  source_archives from_;
  object_list objects_;
  std::vector<offsite_span> spans_;
  facts_reader facts_;
};

} // namespace

bool is_offsite_address(const std::string& x) {
  std::error_code code;
  return is_url(x)
         || std::filesystem::is_directory(
           std::filesystem::path{x} / history_root, code);
}

std::unique_ptr<backup_source> open_source(const offsite_access& access,
                                           bool with_files) {
  std::vector<archive> for_files;
  while (with_files && for_files.size() < download_threads)
    for_files.emplace_back(access);
  return source_in(archive{access}, std::move(for_files));
}

std::unique_ptr<backup_source> source_in(archive from,
                                         std::vector<archive> for_files) {
  return std::make_unique<offsite_source>(
    source_archives{std::move(from), std::move(for_files)});
}

} // namespace jindou::storage::offsite
