#include "apps/move/file/merge/import_record.hpp"

#include "messages/basics/hash.hpp"
#include "messages/system/files.hpp"

#include <algorithm>
#include <bit>

namespace jindou::moving {

// The file has the bytes of the facts.
static_assert(sizeof(fact) == 24 && std::endian::native == std::endian::little);

std::uint64_t hash_of_value(std::string_view x) {
  return x.empty() ? 0 : std::max<std::uint64_t>(hash64{}.add(x).value(), 1);
}

std::uint64_t fact_key(std::initializer_list<std::string_view> parts) {
  hash64 res;
  for (const auto x : parts)
    res.add(x).add(std::uint8_t{0});
  return std::max<std::uint64_t>(res.value(), 1);
}

merge_step step_of(const fact& last, std::uint64_t in_file,
                   std::optional<std::uint64_t> on_node) {
  if (on_node == in_file)
    return merge_step::none;
  if (on_node && on_node != last.on_node)
    return merge_step::yield;
  if (in_file != last.in_file)
    return merge_step::write;
  return on_node ? merge_step::none : merge_step::pass_over;
}

void import_record::open(const std::filesystem::path& path) {
  namespace fs = std::filesystem;
  if (fs::create_directories(path.parent_path(), error_))
    fs::permissions(path.parent_path(), fs::perms::owner_all, error_);
  if (error_)
    return;
  file_.reset(std::fopen(path.c_str(), "a+be"));
  note_error_if(!file_);
  const auto bytes = error_ ? 0 : fs::file_size(path, error_);
  if (error_)
    return;
  earlier_.resize(bytes / sizeof(fact));
  // A kill can leave a part of the last fact.
  fs::resize_file(path, earlier_.size() * sizeof(fact), error_);
  note_error_if(
    (!earlier_.empty()
     && std::fread(earlier_.data(), sizeof(fact), earlier_.size(), file_.get())
          != earlier_.size())
    || std::fseek(file_.get(), 0, SEEK_END) != 0);
  std::ranges::stable_sort(earlier_, {}, &fact::key);
}

std::optional<fact> import_record::find(std::uint64_t key) const {
  const auto all = std::ranges::equal_range(earlier_, key, {}, &fact::key);
  return all.empty() ? std::nullopt : std::optional{all.back()};
}

void import_record::put(const fact& x) {
  if (file_ && !error_ && find(x.key) != x)
    note_error_if(std::fwrite(&x, sizeof x, 1, file_.get()) != 1);
}

void import_record::flush() {
  note_error_if(file_ && std::fflush(file_.get()) != 0);
}

void import_record::note_error_if(bool failed) {
  if (failed && !error_)
    error_ = last_file_error();
}

} // namespace jindou::moving
