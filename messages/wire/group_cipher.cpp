#include "messages/wire/group_cipher.hpp"

#include "messages/basics/assert.hpp"
#include "messages/wire/avx2_lanes.hpp"
#include "messages/wire/base64.hpp"

#include <openssl/crypto.h>

#include <cstring>
#include <string>
#include <vector>

namespace jindou::wire {

#ifdef __x86_64__

namespace {

constexpr std::size_t msg_key_size = 32;

/// PKCS#7 always adds at least one byte.
constexpr std::size_t aes_padded(std::size_t size) {
  return (size / 16 + 1) * 16;
}

void add_aes_padding(char* text, std::size_t size) {
  std::memset(text + size, static_cast<int>(aes_padded(size) - size), 16);
}

/// Returns one row of `size` bytes for each lane, from the offset `at` on.
avx2::rows make_rows(std::vector<char>& in, std::size_t at, std::size_t size) {
  const auto stride = size + avx2::spare_bytes;
  if (const auto end = at + (avx2::lanes * stride); in.size() < end)
    in.resize(end);
  return {in.data() + at, stride};
}

class avx2_group_cipher final : public group_cipher {
public:
  static_assert(receivers_max == avx2::lanes);

  ~avx2_group_cipher() override {
    OPENSSL_cleanse(&keys_, sizeof(keys_));
    OPENSSL_cleanse(blocks_.data(), blocks_.size());
  }

  void begin(std::span<const session_keys* const> keys) override {
    JINDOU_ASSERT(!keys.empty() && keys.size() <= receivers_max);
    messages_.clear();
    texts_used_ = 0;
    // A lane without a receiver repeats the first one.
    for (std::size_t i = 0; i < avx2::lanes; ++i) {
      const auto& x = *keys[i < keys.size() ? i : 0];
      std::memcpy(&keys_.rounds[0][i], x.key.data(), x.key.size());
      std::memcpy(&keys_.iv[i], x.iv.data(), x.iv.size());
    }
    avx2::expand_keys(keys_);
  }

  void add(const recv_frame& f) override {
    prefix_.clear();
    append_signed_prefix(prefix_, f);
    const auto cipher_size = aes_padded(f.payload.size());
    const auto payload_size = base64_size(cipher_size);
    const auto text_size = prefix_.size() + payload_size;
    const auto blocks = make_rows(blocks_, 0, aes_padded(text_size));
    const auto texts = make_rows(texts_, texts_used_, text_size + msg_key_size);
    // All lanes read the plain text from the last row, which is written last.
    auto* plain = blocks[avx2::lanes - 1];
    f.payload.copy(plain, f.payload.size());
    add_aes_padding(plain, f.payload.size());
    avx2::encrypt(keys_, {plain, 0}, cipher_size, blocks);
    for (std::size_t i = 0; i < avx2::lanes; ++i) {
      prefix_.copy(texts[i], prefix_.size());
      avx2::encode_base64(blocks[i], cipher_size, texts[i] + prefix_.size());
      add_aes_padding(texts[i], text_size);
    }
    sign(texts, text_size, blocks);
    messages_.push_back(
      {texts_used_ + prefix_.size(), texts.stride, payload_size});
    texts_used_ += avx2::lanes * texts.stride;
  }

  sealed result(std::size_t message, std::size_t receiver) const override {
    const auto& x = messages_[message];
    const auto* payload = texts_.data() + x.at + (receiver * x.stride);
    return {{payload, x.payload_size},
            {payload + x.payload_size, msg_key_size}};
  }

private:
  /// Where the payloads of one message are in `texts_`. A key follows each.
  struct place {
    std::size_t at = 0;
    std::size_t stride = 0;
    std::size_t payload_size = 0;
  };

  /// Replaces the padding behind each of the `texts` with its signature.
  void sign(avx2::rows texts, std::size_t size, avx2::rows blocks) {
    const auto cipher_size = aes_padded(size);
    const auto hashed_size = base64_size(cipher_size);
    const auto hashed = make_rows(hashed_, 0, hashed_size);
    avx2::encrypt(keys_, texts, cipher_size, blocks);
    for (std::size_t i = 0; i < avx2::lanes; ++i)
      avx2::encode_base64(blocks[i], cipher_size, hashed[i]);
    avx2::md5_hex(hashed, hashed_size, {texts.first + size, texts.stride});
  }

  avx2::aes_keys keys_{};
  std::string prefix_;
  std::vector<place> messages_;
  /// The signed texts and the signatures of all messages.
  std::vector<char> texts_;
  std::size_t texts_used_ = 0;
  std::vector<char> blocks_;
  std::vector<char> hashed_;
};

} // namespace

std::unique_ptr<group_cipher> group_cipher::make() {
  if (!__builtin_cpu_supports("aes") || !__builtin_cpu_supports("avx2"))
    return nullptr;
  return std::make_unique<avx2_group_cipher>();
}

#else

std::unique_ptr<group_cipher> group_cipher::make() {
  return nullptr;
}

#endif

} // namespace jindou::wire
